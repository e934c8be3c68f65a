package io.binnacle.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexRangesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''              | 10 | ''",
        "0               | 10 | 0",
        "0,1             | 10 | 0,1",
        "0,1,2           | 10 | 0-2",
        "3-5,7           | 10 | 3-5,7",
        "2-3,4,5-6       | 10 | 2-6",
        "1,3-20          | 10 | 1,3-9",
        "12              | 10 | ''",
        "x,4,5-2,-1,6-   | 10 | 4",
        "0-2147483646    | 2147483647 | 0-2147483646"
      })
  void parsesTheStatusFormat(String text, int completions, String expected) {
    assertThat(IndexRanges.parse(text, completions)).hasToString(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0-3   | 2-5     | 0-5   | 2",
        "0,2,4 | 1,3     | 0-4   | 0",
        "0-9   | 3-4,6   | 0-9   | 3",
        "5-6   | 0-1     | 0,1,5,6 | 0"
      })
  void joinsAndCompares(String one, String other, String union, int common) {
    IndexRanges left = IndexRanges.parse(one, 100);
    IndexRanges right = IndexRanges.parse(other, 100);
    assertThat(left.with(right)).hasToString(union).isEqualTo(right.with(left));
    assertThat(left.sizeOfCommon(right)).isEqualTo(common).isEqualTo(right.sizeOfCommon(left));
  }

  @Test
  void findsMissingIndexes() {
    IndexRanges ranges = IndexRanges.of(List.of(7, 1, 2, 5));
    assertThat(ranges.size()).isEqualTo(4);
    assertThat(ranges.contains(2)).isTrue();
    assertThat(ranges.contains(3)).isFalse();
    assertThat(ranges.contains(8)).isFalse();
    assertThat(ranges.missing(3, 10)).containsExactly(0, 3, 4);
    assertThat(ranges.missing(100, 10)).containsExactly(0, 3, 4, 6, 8, 9);
    assertThat(ranges.missing(100, 8)).containsExactly(0, 3, 4, 6);
    assertThat(IndexRanges.NONE.missing(2, 1)).containsExactly(0);
  }
}

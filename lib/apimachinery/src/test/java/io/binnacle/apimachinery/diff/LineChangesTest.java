package io.binnacle.apimachinery.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.diff.LineChanges.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineChangesTest {

  /// Each letter is a line.
  @ParameterizedTest
  @CsvSource({
    "abc, abc, ''",
    "abc, axc, b>x",
    "ab, ba, >b b>",
    "abxyz, xyzab, ab> >ab",
    "a, aba, >ba",
    "abcxcd, abcd, xc>",
  })
  void keepsTheLongestAndThenTheEarliestEqualLines(String before, String after, String changes) {
    List<String> found =
        LineChanges.between(List.of(before.split("")), List.of(after.split(""))).stream()
            .map(
                change ->
                    before.substring(change.beforeFrom(), change.beforeTo())
                        + ">"
                        + after.substring(change.afterFrom(), change.afterTo()))
            .toList();

    assertThat(String.join(" ", found)).isEqualTo(changes);
  }

  @Test
  void doesNotAlignLongTextsByFrequentLines() {
    List<String> before = Collections.nCopies(200, "same");
    List<String> after = new ArrayList<>(before);
    after.set(10, "other");

    assertThat(LineChanges.between(before, after)).containsExactly(new Change(10, 200, 10, 200));
  }

  @Test
  void findsOneChangeAmongManyLines() {
    List<String> before = IntStream.range(0, 100_000).mapToObj(Integer::toString).toList();
    List<String> after = new ArrayList<>(before);
    after.remove("90000");

    assertThat(LineChanges.between(before, after))
        .containsExactly(new Change(90_000, 90_001, 90_000, 90_000));
  }
}

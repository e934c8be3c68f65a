package io.binnacle.apis.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CompletionIndexesTest {
  private static final int COUNT = 300_000;

  @Test
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void manyIndexesAreNotComparedEachWithEach() {
    CompletionIndexes even = indexes(LongStream.rangeClosed(0, COUNT).map(i -> 2 * i));
    CompletionIndexes odd =
        indexes(LongStream.rangeClosed(0, COUNT).map(i -> Math.min(2 * i + 1, 2 * COUNT)));

    assertThat(even.firstShared(odd)).isEqualTo(2 * COUNT);
  }

  private static CompletionIndexes indexes(LongStream all) {
    return new CompletionIndexes(all.mapToObj(i -> new CompletionIndexes.Interval(i, i)).toList());
  }
}

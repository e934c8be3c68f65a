package io.binnacle.kernel.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.trace.RequestTrace.Step;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SlowRequestLogTest {
  @Test
  void anOverloadGetsTenLinesInTenSecondsAndTheNextLineCountsTheRest() {
    SlowRequestLog log = new SlowRequestLog();
    long period = Duration.ofSeconds(10).toNanos();

    assertThat(LongStream.range(0, 1000).flatMap(time -> log.takeLine(time).stream()))
        .hasSize(10)
        .containsOnly(0L);
    assertThat(log.takeLine(period)).hasValue(990);
    assertThat(log.takeLine(period)).hasValue(0);
  }

  @Test
  void stepsThatTookTimeAreNamedWithTheirOwnMilliseconds() {
    List<Step> steps =
        List.of(
            new Step("authentication", 200_000),
            new Step("mutating admission", 790_200_000),
            new Step("commit to the store", 811_200_000));
    assertThat(SlowRequestLog.describe(steps, Duration.ofMillis(815)))
        .isEqualTo("mutating admission 790, commit to the store 21, response 3");
  }
}

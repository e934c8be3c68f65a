package io.binnacle.kernel.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.binnacle.kernel.metrics.RecentRequests.Interval;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentRequestsTest {
  private final AtomicLong now = new AtomicLong(-RecentRequests.INTERVAL.toNanos());
  private final RecentRequests recent = new RecentRequests(now::get);

  private void record(int code, String resource, Duration duration) {
    recent.record(
        new RequestLabels("GET", "", "v1", resource, "", "resource", "apiserver", code, ""),
        duration);
  }

  private void pass(int intervals) {
    now.addAndGet(intervals * RecentRequests.INTERVAL.toNanos());
  }

  private Interval last() {
    return recent.intervals().getLast();
  }

  @Test
  void requestsCountInTheIntervalOfTheirResponse() {
    record(200, "pods", Duration.ofMillis(1));
    record(304, "pods", Duration.ofMillis(1));
    record(404, "pods", Duration.ofMillis(1));
    record(500, "pods", Duration.ofMillis(1));
    record(200, "", Duration.ofMillis(1));
    assertThat(last().outcomes().successes()).as("the interval has not ended").isZero();
    pass(1);
    assertThat(last().outcomes())
        .extracting(
            OutcomeCounts::successes, OutcomeCounts::clientErrors, OutcomeCounts::serverErrors)
        .containsExactly(2L, 1L, 1L);
    pass(RecentRequests.INTERVALS - 1);
    assertThat(recent.intervals()).hasSize(RecentRequests.INTERVALS);
    assertThat(recent.intervals().getFirst().outcomes().successes()).isEqualTo(2);
    pass(1);
    assertThat(recent.intervals())
        .extracting(interval -> interval.outcomes().successes())
        .containsOnly(0L);
    assertThat(last().median()).isEqualTo(Duration.ZERO);
  }

  @Test
  void aLaterRequestReplacesTheCountsOfLongAgo() {
    for (int i = 0; i < 3 * RecentRequests.INTERVALS; i++) {
      record(200, "pods", Duration.ofMillis(1));
      pass(1);
      assertThat(last().outcomes().successes()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"20, 16000", "300, 900", "1000, 1500", "7000, 2000000", "65000000, 66000000"})
  void quantilesAreAnEighthOffAtMost(double usualMicros, double rareMicros) {
    for (int i = 0; i < 98; i++) {
      record(200, "pods", Duration.ofNanos((long) (usualMicros * 1000)));
    }
    record(200, "pods", Duration.ofNanos((long) (rareMicros * 1000)));
    record(200, "pods", Duration.ofNanos((long) (rareMicros * 1000)));
    pass(1);
    assertThat(last().median().toNanos() / 1e3).isCloseTo(usualMicros, within(usualMicros / 8));
    assertThat(last().percentile99().toNanos() / 1e3).isCloseTo(rareMicros, within(rareMicros / 8));
  }

  @Test
  void durationsBeyondTheScaleCountAsItsEnds() {
    record(200, "pods", Duration.ZERO);
    pass(1);
    assertThat(last().median()).isLessThan(Duration.ofNanos(20_000));
    record(200, "pods", Duration.ofHours(1));
    pass(1);
    assertThat(last().median()).isGreaterThan(Duration.ofSeconds(60));
  }
}

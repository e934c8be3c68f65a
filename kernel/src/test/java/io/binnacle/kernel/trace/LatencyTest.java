package io.binnacle.kernel.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LatencyTest {
  private static final Duration WORK = Duration.ofMillis(5);

  private final RequestTrace trace = new RequestTrace();

  private static String work() {
    long end = System.nanoTime() + WORK.toNanos();
    while (System.nanoTime() - end < 0) {
      Thread.onSpinWait();
    }
    return "done";
  }

  @Test
  void aPartWithinAnotherIsCountedOnce() {
    String result =
        trace.during(
            () ->
                RequestTrace.measure(
                    Latency.ENCODING,
                    () -> RequestTrace.measure(Latency.TABLE, LatencyTest::work)));
    assertThat(result).isEqualTo("done");
    assertThat(trace.latency(Latency.TABLE)).isGreaterThanOrEqualTo(WORK);
    assertThat(trace.latency(Latency.TABLE).plus(trace.latency(Latency.ENCODING)))
        .isLessThanOrEqualTo(trace.elapsed());
  }

  @Test
  void ofValidatingWebhooksTheSlowestCounts() {
    trace.addValidatingWebhook(Duration.ofMillis(2));
    trace.addValidatingWebhook(Duration.ofMillis(3));
    trace.addValidatingWebhook(Duration.ofMillis(1));
    trace.addMutatingWebhook(Duration.ofMillis(10));
    trace.addMutatingWebhook(Duration.ofMillis(20));
    assertThat(trace.outside()).isEqualTo(Duration.ofMillis(33));
  }
}

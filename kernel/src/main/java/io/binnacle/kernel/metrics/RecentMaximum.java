package io.binnacle.kernel.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAccumulator;

/// The largest value in the last one to two minutes, like the `_max` of Micrometer's timers. The
/// period advances on reads, so that [#observe] needs no clock. Thread-safe.
final class RecentMaximum {
  private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final DoubleAccumulator current = new DoubleAccumulator(Math::max, 0);
  private double previous;
  private long periodStart = System.nanoTime();

  void observe(double value) {
    current.accumulate(value);
  }

  synchronized double read() {
    long now = System.nanoTime();
    double highest = Math.max(previous, current.get());
    if (now - periodStart >= PERIOD_NANOS) {
      previous = current.getThenReset();
      periodStart = now;
    }
    return highest;
  }
}

package io.binnacle.kernel.metrics;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAccumulator;

/// Gauges of the largest value in the last one to two minutes, as Micrometer has them beside
/// timers. Thread-safe.
final class MaximumFamily extends MetricFamily<MaximumFamily.Series> {
  private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

  MaximumFamily(String name, String help, String... labels) {
    super(name, "gauge", help, labels);
  }

  /// One gauge. Its periods change when it is read, so that [#observe] needs no clock.
  static final class Series {
    private final byte[] lineStart;
    private final DoubleAccumulator current = new DoubleAccumulator(Math::max, 0);
    private double previous;
    private long began = System.nanoTime();

    private Series(byte[] lineStart) {
      this.lineStart = lineStart;
    }

    void observe(double value) {
      current.accumulate(value);
    }

    private synchronized double value() {
      long now = System.nanoTime();
      double highest = Math.max(previous, current.get());
      if (now - began >= PERIOD_NANOS) {
        previous = current.getThenReset();
        began = now;
      }
      return highest;
    }
  }

  @Override
  Series create(String labelText) {
    return new Series(lineStart("", labelText));
  }

  @Override
  void write(Series one, ScrapeOutput out) {
    out.add(one.lineStart).endLine(one.value());
  }
}

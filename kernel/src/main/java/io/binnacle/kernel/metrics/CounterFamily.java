package io.binnacle.kernel.metrics;

import java.util.concurrent.atomic.LongAdder;

/// Counters, or gauges that count what is under way. Thread-safe.
final class CounterFamily extends MetricFamily<CounterFamily.Series> {
  private CounterFamily(String name, String type, String help, String... labels) {
    super(name, type, help, labels);
  }

  static CounterFamily counter(String name, String help, String... labels) {
    return new CounterFamily(name, "counter", help, labels);
  }

  static CounterFamily gauge(String name, String help, String... labels) {
    return new CounterFamily(name, "gauge", help, labels);
  }

  /// Returns the sum of all time series.
  long sum() {
    return series().stream().mapToLong(Series::sum).sum();
  }

  /// One counter.
  static final class Series {
    final byte[] lineStart;
    private final LongAdder count = new LongAdder();

    private Series(byte[] lineStart) {
      this.lineStart = lineStart;
    }

    void increment() {
      count.increment();
    }

    void decrement() {
      count.decrement();
    }

    void add(long amount) {
      count.add(amount);
    }

    long sum() {
      return count.sum();
    }
  }

  @Override
  Series create(String labelText) {
    return new Series(lineStart("", labelText));
  }

  @Override
  void write(Series one, ScrapeOutput out) {
    out.add(one.lineStart).endLine(one.sum());
  }
}

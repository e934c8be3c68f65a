package io.binnacle.spi;

import java.time.Duration;
import java.util.List;
import java.util.function.DoubleSupplier;

/// Creates the metrics of an extension. The server prefixes names with `binnacle_`, the extension
/// point and the instance, and serves them under `/metrics`.
///
/// Names are `[a-z][a-z0-9_]*`; tags are alternating keys and values. Thread-safe; two calls with
/// the same name and tags return the same meter. The meters of a controller end with its instance,
/// so only the leader reports them.
public interface Meters {

  /// Returns meters whose values nobody reads, for extensions that run without a server.
  static Meters none() {
    return new Meters() {
      @Override
      public Counter counter(String name, String... tags) {
        return _ -> {};
      }

      @Override
      public Timer timer(String name, String... tags) {
        return _ -> {};
      }

      @Override
      public Timer timer(String name, List<Duration> buckets, String... tags) {
        return _ -> {};
      }

      @Override
      public void counter(String name, DoubleSupplier total, String... tags) {}

      @Override
      public void gauge(String name, DoubleSupplier value, String... tags) {}

      @Override
      public InfoMetric info(String name, String label, String... tags) {
        return _ -> {};
      }
    };
  }

  /// Returns a counter: a number that only rises.
  Counter counter(String name, String... tags);

  /// Adds a counter whose total is read when metrics are collected. `total` must be quick and must
  /// not block.
  void counter(String name, DoubleSupplier total, String... tags);

  /// Returns a timer, which records durations and reports their count, sum and distribution.
  Timer timer(String name, String... tags);

  /// Returns a timer whose distribution has these buckets.
  ///
  /// @param buckets the longest duration in each bucket, in ascending order
  Timer timer(String name, List<Duration> buckets, String... tags);

  /// Adds a gauge: a number that is read when metrics are collected. `value` must be quick and must
  /// not block.
  void gauge(String name, DoubleSupplier value, String... tags);

  /// Adds a metric whose value is always 1, and whose label `label` has a text that changes rarely,
  /// such as the hash of a configuration. The name of the metric gets the suffix `_info`. The
  /// metric appears when the text is first set.
  InfoMetric info(String name, String label, String... tags);

  /// A metric whose label has a text.
  @FunctionalInterface
  interface InfoMetric {
    void set(String text);
  }

  /// A number that only rises.
  interface Counter {
    void add(double amount);

    default void increment() {
      add(1);
    }
  }

  /// Durations.
  interface Timer {
    void record(Duration duration);
  }
}

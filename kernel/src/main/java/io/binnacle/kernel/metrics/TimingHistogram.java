package io.binnacle.kernel.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;

/// A histogram that counts for how many nanoseconds a value was in each bucket, like Kubernetes'
/// `TimingHistogram`. The Prometheus client has no weighted observations. Thread-safe.
public final class TimingHistogram implements Collector {
  private final String name;
  private final String help;
  private final double[] bounds;
  private final String[] labelNames;
  private final Map<Labels, Series> series = new ConcurrentHashMap<>();

  TimingHistogram(String name, String help, double[] buckets, String... labelNames) {
    this.name = name;
    this.help = help;
    this.bounds = Arrays.copyOf(buckets, buckets.length + 1);
    this.bounds[buckets.length] = Double.POSITIVE_INFINITY;
    this.labelNames = labelNames;
  }

  /// Returns the time series with these label values. Callers should keep it.
  public Series labelValues(String... values) {
    return series.computeIfAbsent(Labels.of(labelNames, values), _ -> new Series());
  }

  @Override
  public HistogramSnapshot collect() {
    HistogramSnapshot.Builder snapshot = HistogramSnapshot.builder().name(name).help(help);
    series.forEach((labels, one) -> snapshot.dataPoint(one.collect(labels)));
    return snapshot.build();
  }

  /// One time series.
  public final class Series {
    private final AtomicLongArray counts = new AtomicLongArray(bounds.length);
    private final DoubleAdder sum = new DoubleAdder();

    private Series() {}

    /// Records a value that lasted for the given time.
    public void observe(double value, long nanos) {
      int bucket = 0;
      while (value > bounds[bucket]) {
        bucket++;
      }
      counts.getAndAdd(bucket, nanos);
      sum.add(value * nanos);
    }

    private HistogramDataPointSnapshot collect(Labels labels) {
      long[] current = new long[bounds.length];
      Arrays.setAll(current, counts::get);
      return HistogramDataPointSnapshot.builder()
          .labels(labels)
          .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, current))
          .sum(sum.sum())
          .build();
    }
  }
}

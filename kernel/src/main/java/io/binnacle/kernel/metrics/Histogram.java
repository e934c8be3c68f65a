package io.binnacle.kernel.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;

/// A histogram with fixed buckets. That of the Prometheus client has no weighted observations, and
/// its time series take four times as much memory. Thread-safe.
public final class Histogram implements Collector {
  private final MetricDefinition metric;
  private final double[] bounds;
  private final String[] labelNames;
  private final Map<List<String>, Series> series = new ConcurrentHashMap<>();

  Histogram(MetricDefinition metric) {
    this.metric = metric;
    this.bounds = new double[metric.buckets().size() + 1];
    for (int i = 0; i < metric.buckets().size(); i++) {
      bounds[i] = metric.buckets().get(i);
    }
    bounds[bounds.length - 1] = Double.POSITIVE_INFINITY;
    this.labelNames = metric.labelNames();
    if (labelNames.length == 0) {
      series.put(List.of(), new Series());
    }
  }

  /// Returns the time series with these label values. Callers should keep it.
  public Series labelValues(String... values) {
    if (values.length != labelNames.length) {
      throw new IllegalArgumentException(metric.name() + " has the labels " + metric.labels());
    }
    Series existing = series.get(List.of(values));
    return existing == null ? series.computeIfAbsent(List.of(values), _ -> new Series()) : existing;
  }

  @Override
  public HistogramSnapshot collect() {
    HistogramSnapshot.Builder snapshot =
        HistogramSnapshot.builder().name(metric.name()).help(metric.help());
    series.forEach((values, one) -> snapshot.dataPoint(one.collect(values)));
    return snapshot.build();
  }

  /// One time series.
  public final class Series {
    private final AtomicLongArray counts = new AtomicLongArray(bounds.length);
    private final DoubleAdder sum = new DoubleAdder();

    private Series() {}

    /// Records a duration in seconds.
    public void observe(Duration duration) {
      observe(duration.toNanos() / 1e9);
    }

    public void observe(double value) {
      observe(value, 1);
    }

    /// Records a value several times. Like Kubernetes' `TimingHistogram`, a caller can so count for
    /// how many nanoseconds a value was in each bucket.
    public void observe(double value, long weight) {
      int bucket = 0;
      while (value > bounds[bucket]) {
        bucket++;
      }
      counts.getAndAdd(bucket, weight);
      sum.add(value * weight);
    }

    double sum() {
      return sum.sum();
    }

    private HistogramDataPointSnapshot collect(List<String> values) {
      long[] current = new long[bounds.length];
      Arrays.setAll(current, counts::get);
      return HistogramDataPointSnapshot.builder()
          .labels(Labels.of(labelNames, values.toArray(String[]::new)))
          .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, current))
          .sum(sum())
          .build();
    }
  }
}

package io.binnacle.kernel.metrics;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;

/// Histograms with the same buckets. Thread-safe.
final class HistogramFamily extends MetricFamily<HistogramFamily.Series> {
  private final double[] bounds;

  /// What follows the labels in the line of each bucket.
  private final byte[][] bucketEnds;

  /// @param bounds the upper bounds of the buckets, in ascending order, without infinity
  HistogramFamily(String name, String help, double[] bounds, String... labels) {
    super(name, "histogram", help, labels);
    this.bounds = bounds.clone();
    this.bucketEnds = new byte[bounds.length + 1][];
    for (int i = 0; i <= bounds.length; i++) {
      String bound = i < bounds.length ? Double.toString(bounds[i]) : "+Inf";
      bucketEnds[i] = ScrapeOutput.encode("le=\"" + bound + "\"} ");
    }
  }

  /// One histogram.
  static final class Series {
    private final double[] bounds;

    /// The start of the line of each bucket, up to its bound.
    private final byte[] bucketStart;

    private final byte[] countStart;
    private final byte[] sumStart;
    private final AtomicLongArray counts;
    private final DoubleAdder sum = new DoubleAdder();

    private Series(double[] bounds, byte[] bucketStart, byte[] countStart, byte[] sumStart) {
      this.bounds = bounds;
      this.bucketStart = bucketStart;
      this.countStart = countStart;
      this.sumStart = sumStart;
      this.counts = new AtomicLongArray(bounds.length + 1);
    }

    void observe(double value) {
      observe(value, 1);
    }

    /// Observes a value so many times.
    void observe(double value, long times) {
      int bucket = 0;
      while (bucket < bounds.length && value > bounds[bucket]) {
        bucket++;
      }
      counts.getAndAdd(bucket, times);
      sum.add(value * times);
    }

    double sum() {
      return sum.sum();
    }
  }

  @Override
  Series create(String labelText) {
    String start = name() + "_bucket{" + labelText + (labelText.isEmpty() ? "" : ",");
    return new Series(
        bounds,
        ScrapeOutput.encode(start),
        lineStart("_count", labelText),
        lineStart("_sum", labelText));
  }

  @Override
  void write(Series one, ScrapeOutput out) {
    long count = 0;
    for (int i = 0; i < bucketEnds.length; i++) {
      count += one.counts.get(i);
      out.add(one.bucketStart).add(bucketEnds[i]).endLine(count);
    }
    out.add(one.countStart).endLine(count);
    out.add(one.sumStart).endLine(one.sum.sum());
  }
}

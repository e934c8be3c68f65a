package io.binnacle.kernel.metrics;

import io.binnacle.spi.value.Bytes;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;
import org.jspecify.annotations.Nullable;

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

  /// The lines of a histogram, and the values that they show.
  private record Lines(long count, double sum, Bytes text) {}

  /// One histogram.
  static final class Series {
    private final double[] bounds;

    /// The start of the line of each bucket, up to its bound.
    private final byte[] bucketStart;

    private final byte[] countStart;
    private final byte[] sumStart;
    private final AtomicLongArray counts;
    private final DoubleAdder sum = new DoubleAdder();

    /// What was scraped last. Most histograms do not change from one scrape to the next.
    private volatile @Nullable Lines scraped;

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

    private long count() {
      long count = 0;
      for (int i = 0; i < counts.length(); i++) {
        count += counts.get(i);
      }
      return count;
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
    Lines lines = one.scraped;
    // Buckets only grow, so none has changed while their total has not.
    if (lines == null || lines.count() != one.count() || lines.sum() != one.sum()) {
      lines = lines(one);
      one.scraped = lines;
    }
    out.add(lines.text().unsafeArray());
  }

  private Lines lines(Series one) {
    ScrapeOutput out = new ScrapeOutput(3 * bucketEnds.length + 4);
    long count = 0;
    byte[] lineEnd = ScrapeOutput.lineEnd(count);
    for (int i = 0; i < bucketEnds.length; i++) {
      long inBucket = one.counts.get(i);
      if (inBucket != 0) {
        count += inBucket;
        lineEnd = ScrapeOutput.lineEnd(count);
      }
      out.add(one.bucketStart).add(bucketEnds[i]).add(lineEnd);
    }
    out.add(one.countStart).add(lineEnd);
    double sum = one.sum();
    out.add(one.sumStart).endLine(sum);
    return new Lines(count, sum, Bytes.wrap(out.toArray()));
  }
}

package io.binnacle.kernel.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DistributionDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.util.HashMap;
import java.util.Map;

/// Writes the metrics of the Prometheus library in its text format. The library's own writer takes
/// several times as long: it escapes the labels again for each bucket, character by character.
/// Confined to one thread.
final class PrometheusTextWriter {
  private final ScrapeOutput out;

  /// The end of the labels of a bucket, by its bound.
  private final Map<Double, byte[]> bucketEnds = new HashMap<>();

  PrometheusTextWriter(ScrapeOutput out) {
    this.out = out;
  }

  void write(MetricSnapshot metric) {
    if (metric.getDataPoints().isEmpty()) {
      return;
    }
    String name = metric.getMetadata().getPrometheusName();
    switch (metric) {
      case CounterSnapshot counter -> {
        head(metric, name + "_total", "counter");
        counter.getDataPoints().forEach(one -> line(name + "_total", labels(one), one.getValue()));
      }
      case GaugeSnapshot gauge -> {
        head(metric, name, "gauge");
        gauge.getDataPoints().forEach(one -> line(name, labels(one), one.getValue()));
      }
      case InfoSnapshot info -> {
        head(metric, name + "_info", "gauge");
        info.getDataPoints().forEach(one -> start(name + "_info", labels(one)).endLine(1));
      }
      case HistogramSnapshot histogram -> {
        head(metric, name, "histogram");
        histogram.getDataPoints().forEach(one -> histogram(name, one));
      }
      case SummarySnapshot summary -> {
        // No meter of the server or of a plugin has quantiles.
        head(metric, name, "summary");
        summary.getDataPoints().forEach(one -> totals(name, labels(one), one));
      }
      default -> throw new IllegalArgumentException("unknown type of the metric " + name);
    }
  }

  private void head(MetricSnapshot metric, String name, String type) {
    String help = metric.getMetadata().getHelp();
    if (help != null && !help.isEmpty()) {
      out.add("# HELP " + name + " " + help.replace("\\", "\\\\").replace("\n", "\\n") + "\n");
    }
    out.add("# TYPE " + name + " " + type + "\n");
  }

  private void histogram(String name, HistogramSnapshot.HistogramDataPointSnapshot histogram) {
    String labels = labels(histogram);
    byte[] start = ScrapeOutput.encode(name + "_bucket{" + labels + (labels.isEmpty() ? "" : ","));
    ClassicHistogramBuckets buckets = histogram.getClassicBuckets();
    long count = 0;
    for (int i = 0; i < buckets.size(); i++) {
      count += buckets.getCount(i);
      byte[] end =
          bucketEnds.computeIfAbsent(
              buckets.getUpperBound(i),
              bound -> ScrapeOutput.encode("le=\"" + ScrapeOutput.text(bound) + "\"} "));
      out.add(start).add(end).endLine(count);
    }
    totals(name, labels, histogram);
  }

  private void totals(String name, String labels, DistributionDataPointSnapshot distribution) {
    if (distribution.hasCount()) {
      start(name + "_count", labels).endLine(distribution.getCount());
    }
    if (distribution.hasSum()) {
      line(name + "_sum", labels, distribution.getSum());
    }
  }

  private void line(String name, String labels, double value) {
    start(name, labels).endLine(value);
  }

  private ScrapeOutput start(String name, String labels) {
    return out.add(labels.isEmpty() ? name + " " : name + "{" + labels + "} ");
  }

  private static String labels(DataPointSnapshot series) {
    Labels labels = series.getLabels();
    StringBuilder text = new StringBuilder(128);
    for (int i = 0; i < labels.size(); i++) {
      text.append(i == 0 ? "" : ",").append(labels.getPrometheusName(i)).append("=\"");
      text.append(MetricFamily.escape(labels.getValue(i))).append('"');
    }
    return text.toString();
  }
}

package io.binnacle.kernel.metrics;

import io.binnacle.spi.Meters;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.core.metrics.MetricWithFixedMetadata;
import io.prometheus.metrics.core.metrics.Summary;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// Creates each time series of an extension as a metric of the Prometheus client, with its tags as
/// constant labels.
public final class PrefixedMeters implements Meters, AutoCloseable {
  private final MetricRegistry registry;
  private final Map<String, String> helpTexts;
  private final String prefix;
  private final List<Duration> defaultBuckets;
  private final List<Runnable> removals = new CopyOnWriteArrayList<>();
  private volatile boolean isClosed;

  /// @param helpTexts by exported name
  /// @param defaultBuckets empty if timers are summaries
  PrefixedMeters(
      MetricRegistry registry,
      Map<String, String> helpTexts,
      String prefix,
      List<Duration> defaultBuckets) {
    this.registry = registry;
    this.helpTexts = helpTexts;
    this.prefix = prefix;
    this.defaultBuckets = defaultBuckets;
  }

  @Override
  public Counter counter(String name, String... tags) {
    var counter =
        series(
            io.prometheus.metrics.core.metrics.Counter.class,
            exported(name, "_total"),
            tags,
            () -> io.prometheus.metrics.core.metrics.Counter.builder().withoutExemplars());
    return amount -> counter.inc(Math.max(0, amount));
  }

  @Override
  public void counter(String name, DoubleSupplier total, String... tags) {
    series(
        CounterWithCallback.class,
        exported(name, "_total"),
        tags,
        () -> CounterWithCallback.builder().callback(row -> row.call(total.getAsDouble())));
  }

  @Override
  public Timer timer(String name, String... tags) {
    return timer(name, defaultBuckets, tags);
  }

  @Override
  public Timer timer(String name, List<Duration> buckets, String... tags) {
    String exported = exported(name, "_seconds");
    DistributionDataPoint timer =
        buckets.isEmpty()
            ? series(Summary.class, exported, tags, () -> Summary.builder().withoutExemplars())
            : series(
                io.prometheus.metrics.core.metrics.Histogram.class,
                exported,
                tags,
                () ->
                    io.prometheus.metrics.core.metrics.Histogram.builder()
                        .classicOnly()
                        .classicUpperBounds(
                            buckets.stream().mapToDouble(PrefixedMeters::seconds).toArray())
                        .withoutExemplars());
    return duration -> timer.observe(Math.max(0, seconds(duration)));
  }

  @Override
  public void gauge(String name, DoubleSupplier value, String... tags) {
    series(
        GaugeWithCallback.class,
        exported(name, ""),
        tags,
        () -> GaugeWithCallback.builder().callback(row -> row.call(value.getAsDouble())));
  }

  @Override
  public InfoMetric info(String name, String label, String... tags) {
    Info info =
        series(Info.class, exported(name, "_info"), tags, () -> Info.builder().labelNames(label));
    return info::setLabelValues;
  }

  private String exported(String name, String suffix) {
    return PrometheusNaming.prometheusName(prefix + name + (name.endsWith(suffix) ? "" : suffix));
  }

  private <M extends MetricWithFixedMetadata> M series(
      Class<M> type,
      String name,
      String[] tags,
      Supplier<MetricWithFixedMetadata.Builder<?, M>> builder) {
    Labels labels = Labels.of(tags);
    String help = helpTexts.getOrDefault(name, Metrics.PLUGIN_HELP);
    Supplier<Collector> creator =
        () -> builder.get().name(name).help(help).constLabels(labels).build();
    // A worker that outlives its controller must not bring a series back.
    Collector metric =
        isClosed
            ? creator.get()
            : registry.series(
                name,
                labels,
                () -> {
                  Collector created = creator.get();
                  removals.add(() -> registry.removeSeries(name, labels, created));
                  return created;
                });
    if (!type.isInstance(metric)) {
      throw new IllegalArgumentException("the metric " + name + " exists with another type");
    }
    return type.cast(metric);
  }

  /// Removes the series that were created here, so that the next instance of the extension gets its
  /// own.
  @Override
  public void close() {
    isClosed = true;
    removals.forEach(Runnable::run);
    removals.clear();
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }
}

package io.binnacle.kernel.metrics;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/// Registers metrics with the Prometheus client. Exemplars are disabled: they cost time on every
/// request, and the text format has none. Register each name once. Thread-safe.
public final class MetricRegistry {
  private final PrometheusRegistry prometheus = new PrometheusRegistry();
  private final List<MetricRegistry> children = new CopyOnWriteArrayList<>();
  private final List<Runnable> updates = new CopyOnWriteArrayList<>();
  private final Map<Class<?>, Object> groups = new ConcurrentHashMap<>();

  /// Returns bucket bounds of which each is twice the previous one.
  public static double[] doublingBuckets(double first, int count) {
    return DoubleStream.iterate(first, bound -> 2 * bound).limit(count).toArray();
  }

  /// @param name must end with `_total`
  public Counter counter(String name, String help, String... labels) {
    return Counter.builder()
        .name(name)
        .help(help)
        .labelNames(labels)
        .withoutExemplars()
        .register(prometheus);
  }

  public Gauge gauge(String name, String help, String... labels) {
    return Gauge.builder()
        .name(name)
        .help(help)
        .labelNames(labels)
        .withoutExemplars()
        .register(prometheus);
  }

  /// @param buckets the upper bounds in ascending order, without infinity
  public Histogram histogram(String name, String help, double[] buckets, String... labels) {
    Histogram histogram = new Histogram(name, help, buckets, labels);
    prometheus.register(histogram);
    return histogram;
  }

  /// Registers a counter without labels that each scrape reads.
  public void counterFrom(String name, String help, DoubleSupplier total) {
    countersFrom(name, help, Labels.EMPTY, series -> series.call(total.getAsDouble()));
  }

  /// Registers counters that each scrape reads, like [#gaugesFrom].
  void countersFrom(
      String name,
      String help,
      Labels constant,
      Consumer<CounterWithCallback.Callback> reader,
      String... labels) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .constLabels(constant)
        .labelNames(labels)
        .callback(reader)
        .register(prometheus);
  }

  /// Registers a gauge without labels that each scrape reads.
  public void gaugeFrom(String name, String help, DoubleSupplier value) {
    gaugesFrom(name, help, series -> series.call(value.getAsDouble()));
  }

  /// Registers gauges that each scrape reads.
  ///
  /// @param reader reports each time series once; a duplicate fails the scrape
  public void gaugesFrom(
      String name, String help, Consumer<GaugeWithCallback.Callback> reader, String... labels) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames(labels)
        .callback(reader)
        .register(prometheus);
  }

  /// Runs an update at the start of each scrape, because the client collects metrics in no defined
  /// order.
  public void beforeScrape(Runnable update) {
    updates.add(update);
  }

  /// Creates a registry that is scraped with this one. A single registry rejects a counter
  /// `x_total` alongside a gauge `x`.
  public MetricRegistry newChild() {
    MetricRegistry child = new MetricRegistry();
    children.add(child);
    return child;
  }

  /// Returns a group of metrics, which the first call registers. This is for plugins, which the
  /// server does not construct.
  public <T> T shared(Class<T> type, Function<MetricRegistry, T> constructor) {
    return type.cast(groups.computeIfAbsent(type, _ -> constructor.apply(this)));
  }

  PrometheusRegistry prometheus() {
    return prometheus;
  }

  /// Returns all metrics in the Prometheus text format.
  public byte[] scrape() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    writeTo(out);
    return out.toByteArray();
  }

  void writeTo(ByteArrayOutputStream out) {
    updates.forEach(Runnable::run);
    try {
      PrometheusTextFormatWriter.create()
          .write(out, prometheus.scrape(), EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    children.forEach(child -> child.writeTo(out));
  }
}

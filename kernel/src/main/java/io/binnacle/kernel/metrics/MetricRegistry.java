package io.binnacle.kernel.metrics;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers metrics with the Prometheus client. Exemplars are disabled: they cost time on every
/// request, and the text format has none. Register each name once. Thread-safe.
public final class MetricRegistry {
  private static final Logger LOG = LoggerFactory.getLogger(MetricRegistry.class);

  /// By name. A `PrometheusRegistry` would take more memory than the metrics themselves.
  private final Map<String, Collector> collectors = new ConcurrentHashMap<>();

  private final PrometheusRegistry prometheus = new PrometheusRegistry();
  private final List<MetricRegistry> children = new CopyOnWriteArrayList<>();
  private final List<Runnable> updates = new CopyOnWriteArrayList<>();
  private final Map<Class<?>, Object> groups = new ConcurrentHashMap<>();
  private final Set<String> reportedDuplicates = ConcurrentHashMap.newKeySet();

  /// Returns bucket bounds of which each is twice the previous one.
  public static double[] doublingBuckets(double first, int count) {
    return DoubleStream.iterate(first, bound -> 2 * bound).limit(count).toArray();
  }

  /// @param name must end with `_total`
  public Counter counter(String name, String help, String... labels) {
    return register(
        name,
        Counter.builder().name(name).help(help).labelNames(labels).withoutExemplars().build());
  }

  public Gauge gauge(String name, String help, String... labels) {
    return register(
        name, Gauge.builder().name(name).help(help).labelNames(labels).withoutExemplars().build());
  }

  /// @param buckets the upper bounds in ascending order, without infinity
  public Histogram histogram(String name, String help, double[] buckets, String... labels) {
    return register(name, new Histogram(name, help, buckets, labels));
  }

  private <C extends Collector> C register(String name, C collector) {
    add(name, collector);
    return collector;
  }

  private void add(String name, Collector collector) {
    if (collectors.putIfAbsent(name, collector) != null) {
      throw new IllegalArgumentException("the metric " + name + " is registered already");
    }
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
    add(
        name,
        () ->
            CounterWithCallback.builder()
                .name(name)
                .help(help)
                .constLabels(constant)
                .labelNames(labels)
                .callback(reader)
                .build()
                .collect());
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
    add(
        name,
        () ->
            GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .callback(reader)
                .build()
                .collect());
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

  /// Returns the registry for Micrometer. Its metrics cannot replace those that are registered
  /// here.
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
      PrometheusTextFormatWriter.create().write(out, collect(), EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    children.forEach(child -> child.writeTo(out));
  }

  private MetricSnapshots collect() {
    List<MetricSnapshot> snapshots = new ArrayList<>();
    collectors.values().forEach(collector -> snapshots.add(collector.collect()));
    Set<String> names = snapshots.stream().map(MetricRegistry::nameOf).collect(Collectors.toSet());
    for (MetricSnapshot other : prometheus.scrape()) {
      if (!names.contains(nameOf(other))) {
        snapshots.add(other);
      } else if (reportedDuplicates.add(nameOf(other))) {
        LOG.atWarn()
            .addKeyValue("metric", nameOf(other))
            .log(
                "a metric has the name of a built-in one and is omitted; rename it in the plugin that registers it");
      }
    }
    return new MetricSnapshots(snapshots);
  }

  private static String nameOf(MetricSnapshot snapshot) {
    return snapshot.getMetadata().getPrometheusName();
  }
}

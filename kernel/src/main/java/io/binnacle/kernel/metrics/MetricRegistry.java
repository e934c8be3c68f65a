package io.binnacle.kernel.metrics;

import io.binnacle.kernel.metrics.MetricDefinition.MetricType;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Summary;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Registers metrics with the Prometheus client. Exemplars are disabled: they cost time on every
/// request, and the text format has none. Register each name once. Thread-safe.
public final class MetricRegistry {
  private static final Logger LOG = LoggerFactory.getLogger(MetricRegistry.class);

  /// By name. A `PrometheusRegistry` would take more memory than the metrics themselves.
  private final Map<String, Collector> collectors = new ConcurrentHashMap<>();

  private final Map<SeriesId, Collector> extensionSeries = new ConcurrentHashMap<>();
  private final List<MetricRegistry> children = new CopyOnWriteArrayList<>();
  private final List<Runnable> updates = new CopyOnWriteArrayList<>();
  private final Map<Class<?>, Object> groups = new ConcurrentHashMap<>();
  private final Set<String> omittedNames = ConcurrentHashMap.newKeySet();

  private record SeriesId(String name, Labels labels) {}

  /// @param metric its name must end with `_total`
  public Counter counter(MetricDefinition metric) {
    Counter counter =
        Counter.builder()
            .name(metric.name())
            .help(metric.help())
            .labelNames(metric.labelNames())
            .withoutExemplars()
            .build();
    add(metric, MetricType.COUNTER, counter);
    return counter;
  }

  public Gauge gauge(MetricDefinition metric) {
    Gauge gauge =
        Gauge.builder()
            .name(metric.name())
            .help(metric.help())
            .labelNames(metric.labelNames())
            .withoutExemplars()
            .build();
    add(metric, MetricType.GAUGE, gauge);
    return gauge;
  }

  Summary summary(MetricDefinition metric) {
    Summary summary =
        Summary.builder()
            .name(metric.name())
            .help(metric.help())
            .labelNames(metric.labelNames())
            .withoutExemplars()
            .build();
    add(metric, MetricType.SUMMARY, summary);
    return summary;
  }

  public Histogram histogram(MetricDefinition metric) {
    Histogram histogram = new Histogram(metric);
    add(metric, MetricType.HISTOGRAM, histogram);
    return histogram;
  }

  private void add(MetricDefinition metric, MetricType type, Collector collector) {
    String name = metric.name();
    if (metric.type() != type) {
      throw new IllegalArgumentException("the metric " + name + " is not a " + type);
    }
    if (collectors.putIfAbsent(name, collector) != null) {
      throw new IllegalArgumentException("the metric " + name + " is registered already");
    }
  }

  /// Registers a counter without labels that each scrape reads.
  public void counterFrom(MetricDefinition metric, DoubleSupplier total) {
    countersFrom(metric, Labels.EMPTY, series -> series.call(total.getAsDouble()));
  }

  /// Registers counters that each scrape reads, like [#gaugesFrom].
  void countersFrom(
      MetricDefinition metric, Labels constant, Consumer<CounterWithCallback.Callback> reader) {
    add(
        metric,
        MetricType.COUNTER,
        () ->
            CounterWithCallback.builder()
                .name(metric.name())
                .help(metric.help())
                .constLabels(constant)
                .labelNames(metric.labelNames())
                .callback(reader)
                .build()
                .collect());
  }

  /// Registers a gauge without labels that each scrape reads.
  public void gaugeFrom(MetricDefinition metric, DoubleSupplier value) {
    gaugesFrom(metric, series -> series.call(value.getAsDouble()));
  }

  /// Registers gauges that each scrape reads.
  ///
  /// @param reader reports each time series once; a duplicate fails the scrape
  public void gaugesFrom(MetricDefinition metric, Consumer<GaugeWithCallback.Callback> reader) {
    add(
        metric,
        MetricType.GAUGE,
        () ->
            GaugeWithCallback.builder()
                .name(metric.name())
                .help(metric.help())
                .labelNames(metric.labelNames())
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

  /// Returns a time series of an extension, which the first call creates. It cannot replace a
  /// metric that the other methods register.
  Collector series(String name, Labels labels, Supplier<Collector> creator) {
    return extensionSeries.computeIfAbsent(new SeriesId(name, labels), _ -> creator.get());
  }

  void removeSeries(String name, Labels labels, Collector series) {
    extensionSeries.remove(new SeriesId(name, labels), series);
  }

  /// Returns all metrics in the Prometheus text format.
  public byte[] scrape() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    writeTo(out);
    return out.toByteArray();
  }

  void writeTo(ByteArrayOutputStream out) {
    updates.forEach(Runnable::run);
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create()
          .write(text, collect(), EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    copyWithWholeNumbers(text.toByteArray(), out);
    children.forEach(child -> child.writeTo(out));
  }

  /// Writes the value `6.0` as `6`, as Go does: scripts for kube-apiserver read counters as
  /// integers.
  private static void copyWithWholeNumbers(byte[] text, ByteArrayOutputStream out) {
    int start = 0;
    for (int end = 0; end < text.length; end++) {
      if (text[end] == '\n') {
        boolean isWhole =
            text[start] != '#' && end - start > 2 && text[end - 2] == '.' && text[end - 1] == '0';
        out.write(text, start, end - start - (isWhole ? 2 : 0));
        out.write('\n');
        start = end + 1;
      }
    }
  }

  private MetricSnapshots collect() {
    List<MetricSnapshot> snapshots = new ArrayList<>();
    collectors.values().forEach(collector -> snapshots.add(collector.collect()));
    Set<String> names = snapshots.stream().map(MetricRegistry::nameOf).collect(Collectors.toSet());
    Map<String, Class<?>> types = new HashMap<>();
    extensionSeries.forEach(
        (id, series) -> {
          try {
            MetricSnapshot snapshot = series.collect();
            Class<?> type = types.computeIfAbsent(nameOf(snapshot), _ -> snapshot.getClass());
            if (names.contains(nameOf(snapshot)) || type != snapshot.getClass()) {
              logOmission(id, "another metric has its name");
            } else {
              snapshots.add(snapshot);
            }
          } catch (RuntimeException e) {
            logOmission(id, e.toString());
          }
        });
    return new MetricSnapshots(snapshots);
  }

  private void logOmission(SeriesId id, String reason) {
    if (omittedNames.add(id.name())) {
      LOG.atWarn()
          .addKeyValue("metric", id.name())
          .addKeyValue("reason", reason)
          .log("omitting a metric; fix the plugin that registers it");
    }
  }

  private static String nameOf(MetricSnapshot snapshot) {
    return snapshot.getMetadata().getPrometheusName();
  }
}

package io.binnacle.kernel.metrics;

import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.spi.Meters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/// The metrics of `/metrics`. Thread-safe.
public final class Metrics implements AutoCloseable {
  /// The default buckets of Prometheus' client library for Go.
  private static final Duration[] DEFAULT_BUCKETS =
      LongStream.of(5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  /// The buckets of `apiserver_client_certificate_expiration_seconds`: from none to a year.
  private static final double[] LIFETIMES = {
    0, 1800, 3600, 7200, 21600, 43200, 86400, 172800, 345600, 604800, 2592000, 7776000, 15552000,
    31104000
  };

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics garbageCollections = new JvmGcMetrics();
  private final RequestMetrics requests = new RequestMetrics();
  private final StorageMetrics storage = new StorageMetrics();

  /// The size of the last scrape, by which the next one is prepared.
  private volatile int lastPieces;

  private volatile Optional<CounterFamily> buildInfo = Optional.empty();
  private final Map<String, Info> infos = new ConcurrentHashMap<>();

  /// Keeps the suppliers of counters, to which Micrometer has only weak references.
  private final Collection<DoubleSupplier> totals = new ConcurrentLinkedQueue<>();

  private final UtilizationMetrics utilization = new UtilizationMetrics();
  private final Histogram certificateLifetimes;
  private final AdmissionMetrics admission;
  private final AggregationMetrics aggregation;
  private final AccessMetrics access;
  private final WorkQueueMetrics workQueues;
  private final EncryptionMetrics encryption;
  private final FlowControlMetrics flowControl;
  private final AuditMetrics audit;

  public Metrics() {
    new JvmMemoryMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    garbageCollections.bindTo(registry);
    PrometheusRegistry prometheus = registry.getPrometheusRegistry();
    ProcessMetrics.register(prometheus);
    certificateLifetimes =
        Histogram.builder()
            .name("apiserver_client_certificate_expiration_seconds")
            .help(
                "Distribution of the remaining lifetime on the certificate used to authenticate a"
                    + " request.")
            .withoutExemplars()
            .classicOnly()
            .classicUpperBounds(LIFETIMES)
            .register(prometheus);
    admission = new AdmissionMetrics(prometheus);
    aggregation = new AggregationMetrics(prometheus);
    workQueues = new WorkQueueMetrics(prometheus);
    access = new AccessMetrics(prometheus);
    encryption = new EncryptionMetrics(prometheus);
    flowControl = new FlowControlMetrics(prometheus, utilization);
    audit = new AuditMetrics(prometheus);
  }

  /// Returns the metrics of authentication, impersonation and authorization.
  public AccessMetrics access() {
    return access;
  }

  /// Returns the metrics of the audit log.
  public AuditMetrics audit() {
    return audit;
  }

  /// Returns the metrics of admission.
  public AdmissionMetrics admission() {
    return admission;
  }

  /// Returns the metrics of aggregated APIs.
  public AggregationMetrics aggregation() {
    return aggregation;
  }

  /// Returns the metrics of encryption at rest.
  public EncryptionMetrics encryption() {
    return encryption;
  }

  /// Returns the metrics of the controllers' queues and Leases.
  public WorkQueueMetrics workQueues() {
    return workQueues;
  }

  /// Returns the metrics of the watch cache and of requests to the store.
  public StorageMetrics storage() {
    return storage;
  }

  /// Returns the metrics of requests.
  public RequestMetrics requests() {
    return requests;
  }

  /// Returns the metrics of API priority and fairness.
  public FlowControlMetrics flowControl() {
    return flowControl;
  }

  /// Returns the counter of read-only requests in flight, without watches and other long-running
  /// ones.
  public InflightRequests readOnlyInflight() {
    return utilization.handledReads;
  }

  /// Returns the counter of mutating requests in flight.
  public InflightRequests mutatingInflight() {
    return utilization.handledWrites;
  }

  /// Records a request with a valid client certificate.
  ///
  /// @param remaining the remaining lifetime of the certificate
  public void recordClientCertificate(Duration remaining) {
    certificateLifetimes.observe(remaining.toMillis() / 1e3);
  }

  /// Registers etcd's metrics about the leader of the store. To be called once.
  ///
  /// @param hasLeader returns whether there is a leader
  /// @param changes returns how many changes of the leader this server has seen
  public void registerLeaderMetrics(BooleanSupplier hasLeader, LongSupplier changes) {
    PrometheusRegistry prometheus = registry.getPrometheusRegistry();
    GaugeWithCallback.builder()
        .name("etcd_server_has_leader")
        .help("Whether or not a leader exists. 1 is existence, 0 is not.")
        .callback(value -> value.call(hasLeader.getAsBoolean() ? 1 : 0))
        .register(prometheus);
    CounterWithCallback.builder()
        .name("etcd_server_leader_changes_seen_total")
        .help("The number of leader changes seen.")
        .callback(value -> value.call((double) changes.getAsLong()))
        .register(prometheus);
  }

  /// Shows the version of the server as `kubernetes_build_info`. To be called once.
  public void showVersion(Map<String, String> labels) {
    CounterFamily info =
        CounterFamily.gauge(
            "kubernetes_build_info",
            "A metric with a constant '1' value labeled by major, minor, git version, git commit,"
                + " git tree state, build date, Go version, and compiler from which Kubernetes was"
                + " built, and platform on which it is running.",
            labels.keySet().toArray(String[]::new));
    info.series(labels.values().toArray(String[]::new)).increment();
    buildInfo = Optional.of(info);
  }

  /// All metrics in Prometheus' text format.
  public byte[] scrape() {
    return snapshot().toArray();
  }

  /// All metrics in Prometheus' text format, with the values that they have now.
  public ContentBody snapshot() {
    ScrapeOutput out = new ScrapeOutput(lastPieces + (lastPieces >> 3));
    registry.getPrometheusRegistry().scrape().forEach(new PrometheusTextWriter(out)::write);
    out.add(aggregation.scrapeCounters()).add(access.scrapeCounters());
    buildInfo.ifPresent(info -> info.write(out));
    // Before the histograms of the levels: reading a level brings them up to date.
    flowControl.write(out);
    utilization.write(out);
    requests.write(out);
    storage.write(out);
    workQueues.write(out);
    lastPieces = out.pieces();
    return out.toBody();
  }

  /// Creates metrics for an extension.
  ///
  /// @param prefix follows `binnacle_` in their names
  public Meters meters(String prefix) {
    return new PrefixedMeters("binnacle_" + prefix.replace('-', '_') + "_", new Duration[0]);
  }

  /// Creates metrics that have kube-apiserver's names.
  public Meters kubernetesMeters() {
    return new PrefixedMeters("", DEFAULT_BUCKETS);
  }

  private Timer timerOf(String name, Duration[] buckets, String... tags) {
    return Timer.builder(name).tags(tags).serviceLevelObjectives(buckets).register(registry);
  }

  private final class PrefixedMeters implements Meters {
    private final String prefix;
    private final Duration[] buckets;

    PrefixedMeters(String prefix, Duration[] buckets) {
      this.prefix = prefix;
      this.buckets = buckets;
    }

    @Override
    public Counter counter(String name, String... tags) {
      return registry.counter(prefix + name, tags)::increment;
    }

    @Override
    public Meters.Timer timer(String name, String... tags) {
      return timerOf(prefix + name, buckets, tags)::record;
    }

    @Override
    public Meters.Timer timer(String name, List<Duration> ownBuckets, String... tags) {
      return timerOf(prefix + name, ownBuckets.toArray(Duration[]::new), tags)::record;
    }

    @Override
    public void counter(String name, DoubleSupplier total, String... tags) {
      totals.add(total);
      FunctionCounter.builder(prefix + name, total, DoubleSupplier::getAsDouble)
          .tags(tags)
          .register(registry);
    }

    @Override
    public void gauge(String name, DoubleSupplier value, String... tags) {
      Gauge.builder(prefix + name, value::getAsDouble).tags(tags).register(registry);
    }

    @Override
    public Meters.InfoMetric info(String name, String label, String... tags) {
      List<String> labels = new ArrayList<>();
      List<String> values = new ArrayList<>();
      for (int i = 0; i < tags.length; i += 2) {
        labels.add(tags[i]);
        values.add(tags[i + 1]);
      }
      labels.add(label);
      io.prometheus.metrics.core.metrics.Info metric =
          infos.computeIfAbsent(
              prefix + name,
              full ->
                  io.prometheus.metrics.core.metrics.Info.builder()
                      .name(full)
                      .labelNames(labels.toArray(String[]::new))
                      .register(registry.getPrometheusRegistry()));
      return new SingleRowInfo(metric, values);
    }
  }

  /// An info metric with a single row, which shows the text that was set last.
  private static final class SingleRowInfo implements Meters.InfoMetric {
    private final Info metric;
    private final List<String> values;
    private String current = "";

    SingleRowInfo(Info metric, List<String> values) {
      this.metric = metric;
      this.values = values;
    }

    @Override
    public synchronized void set(String text) {
      metric.remove(row(current));
      metric.addLabelValues(row(text));
      current = text;
    }

    private String[] row(String text) {
      List<String> row = new ArrayList<>(values);
      row.add(text);
      return row.toArray(String[]::new);
    }
  }

  @Override
  public void close() {
    garbageCollections.close();
    registry.close();
  }
}

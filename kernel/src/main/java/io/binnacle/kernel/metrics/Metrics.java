package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import io.binnacle.memory.ConnectionBudget;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.spi.Meters;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/// The kernel's metrics, and the registry behind `/metrics`. Thread-safe.
public final class Metrics implements AutoCloseable {
  /// The help text of a metric that the server does not know, because [Meters] takes none.
  public static final String PLUGIN_HELP = "Exported by a plugin. See the plugin's documentation.";

  /// The default buckets of Prometheus' client library for Go.
  private static final List<Duration> DEFAULT_BUCKETS =
      LongStream.of(5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000)
          .mapToObj(Duration::ofMillis)
          .toList();

  private final MetricRegistry registry = new MetricRegistry();
  private final ProcessMetrics.Use process = ProcessMetrics.use();
  private final RequestMetrics requests = new RequestMetrics(registry);
  private final InflightMetrics inflight = new InflightMetrics(registry);
  private final StorageMetrics storage = new StorageMetrics(registry);
  private final AdmissionMetrics admission = new AdmissionMetrics(registry);
  private final AccessMetrics access = new AccessMetrics(registry);
  private final Histogram certificateLifetimes =
      registry.histogram(KERNEL.get("apiserver_client_certificate_expiration_seconds"));
  private final Map<String, String> helpTexts;

  /// Creates metrics without help texts for [Meters], for callers that serve no `/metrics`.
  public Metrics() {
    this(Map.of());
  }

  /// @param helpTexts the help texts of the metrics created through [Meters], by exported name
  public Metrics(Map<String, String> helpTexts) {
    this.helpTexts = Map.copyOf(helpTexts);
    MemoryBudget budget = MemoryBudget.ofProcess();
    Meters memory = meters("request-memory");
    memory.gauge("budget_bytes", budget::capacity);
    memory.gauge("reserved_bytes", budget::reserved);
    memory.counter("rejections", budget::rejections);
    Meters connections = meters("connection-memory");
    connections.gauge("reserved_bytes", ConnectionBudget.ofProcess()::reserved);
    connections.counter("evictions", ConnectionBudget.ofProcess()::evictions);
  }

  /// Returns the registry, on which the server's features register their own metrics.
  public MetricRegistry registry() {
    return registry;
  }

  /// Returns the metrics of authentication, impersonation and authorization.
  public AccessMetrics access() {
    return access;
  }

  /// Returns the metrics of admission.
  public AdmissionMetrics admission() {
    return admission;
  }

  /// Returns the metrics of the watch cache and of requests to the store.
  public StorageMetrics storage() {
    return storage;
  }

  /// Returns the metrics of requests.
  public RequestMetrics requests() {
    return requests;
  }

  /// Returns the metrics of executing and waiting requests.
  public InflightMetrics inflight() {
    return inflight;
  }

  /// Records a request with a valid client certificate.
  ///
  /// @param remaining the remaining lifetime of the certificate
  public void recordClientCertificate(Duration remaining) {
    certificateLifetimes.labelValues().observe(remaining.toMillis() / 1e3);
  }

  /// Registers etcd's metrics about the leader of the store. To be called once.
  ///
  /// @param hasLeader returns whether there is a leader
  /// @param changes returns how many changes of the leader this server has seen
  public void registerLeaderMetrics(BooleanSupplier hasLeader, LongSupplier changes) {
    registry.gaugeFrom(
        KERNEL.get("etcd_server_has_leader"), () -> hasLeader.getAsBoolean() ? 1 : 0);
    registry.counterFrom(KERNEL.get("etcd_server_leader_changes_seen_total"), changes::getAsLong);
  }

  /// Shows the version of the server as `kubernetes_build_info`. To be called once.
  public void showVersion(Map<String, String> labels) {
    MetricDefinition metric = KERNEL.get("kubernetes_build_info");
    String[] values = metric.labels().stream().map(labels::get).toArray(String[]::new);
    registry.gaugesFrom(metric, series -> series.call(1, values));
  }

  /// All metrics in Prometheus' text format.
  public byte[] scrape() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    registry.writeTo(out);
    process.writeTo(out);
    out.writeBytes(access.scrapeCounters().getBytes(StandardCharsets.UTF_8));
    return out.toByteArray();
  }

  /// Creates metrics for an extension.
  ///
  /// @param prefix follows `binnacle_` in their names
  public PrefixedMeters meters(String prefix) {
    return new PrefixedMeters(registry, helpTexts, "binnacle_" + prefix + "_", List.of());
  }

  /// Creates metrics that have kube-apiserver's names.
  public PrefixedMeters kubernetesMeters() {
    return new PrefixedMeters(registry, helpTexts, "", DEFAULT_BUCKETS);
  }

  @Override
  public void close() {
    process.close();
  }
}

package io.binnacle.kernel.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.metrics.MetricDefinition.MetricType;
import io.binnacle.spi.Meters;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MetricsTest {
  private final Metrics metrics = new Metrics();

  @AfterEach
  void close() {
    metrics.close();
  }

  private String scrape() {
    return new String(metrics.scrape(), StandardCharsets.UTF_8);
  }

  /// The value of the one line that begins so and holds all these labels.
  private double value(String name, String... labels) {
    return scrape()
        .lines()
        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
        .filter(
            line -> {
              for (String label : labels) {
                if (!line.contains(label)) {
                  return false;
                }
              }
              return true;
            })
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .reduce(
            (one, other) -> {
              throw new AssertionError("more than one line of " + name);
            })
        .orElseThrow(() -> new AssertionError("no line of " + name + " in\n" + scrape()));
  }

  private static MetricDefinition metric(MetricType type, String name, String... labels) {
    return new MetricDefinition(type, name, List.of(labels), List.of(), "Help.");
  }

  private static RequestLabels labels(int code) {
    return new RequestLabels(
        "GET", "apps", "v1", "deployments", "status", "resource", "apiserver", code, "");
  }

  @Test
  void requestsAreCountedUnderUpstreamsNamesAndLabels() {
    metrics.requests().record(labels(200), Duration.ofMillis(30), Duration.ZERO);
    metrics.requests().record(labels(200), Duration.ofMillis(70), Duration.ZERO);
    metrics.requests().record(labels(404), Duration.ofSeconds(90), Duration.ZERO);
    String[] labels = {
      "verb=\"GET\"",
      "group=\"apps\"",
      "version=\"v1\"",
      "resource=\"deployments\"",
      "subresource=\"status\"",
      "scope=\"resource\"",
      "dry_run=\"\"",
      "code=\"200\""
    };
    assertThat(value("apiserver_request_total", labels)).isEqualTo(2);
    assertThat(value("apiserver_request_total", "code=\"404\"")).isEqualTo(1);
    assertThat(value("apiserver_request_duration_seconds_bucket", "le=\"0.025\"")).isZero();
    assertThat(value("apiserver_request_duration_seconds_bucket", "le=\"0.05\"")).isEqualTo(1);
    assertThat(value("apiserver_request_duration_seconds_bucket", "le=\"60.0\"")).isEqualTo(2);
    assertThat(value("apiserver_request_duration_seconds_bucket", "le=\"+Inf\"")).isEqualTo(3);
    assertThat(value("apiserver_request_duration_seconds_count")).isEqualTo(3);
    assertThat(value("apiserver_request_duration_seconds_sum")).isBetween(90.09, 90.11);
  }

  @Test
  void theNumberOfRequestSeriesIsBounded() {
    for (int code = 0; code < 50_002; code++) {
      metrics.requests().countTermination(labels(code));
    }
    assertThat(value("apiserver_request_terminations_total", "resource=\"other\"")).isEqualTo(2);
  }

  @Test
  void aChildRegistryAllowsACounterNamedLikeAGauge() {
    metrics.registry().gauge(metric(MetricType.GAUGE, "x")).set(1);
    metrics.registry().newChild().counter(metric(MetricType.COUNTER, "x_total")).inc(2);
    assertThat(scrape()).contains("# TYPE x gauge\nx 1\n", "# TYPE x_total counter\nx_total 2\n");
  }

  @Test
  void callbackGaugesShowOnlyWhatExistsAtTheScrape() {
    Map<String, Double> values = new HashMap<>(Map.of("\"a", 255.0));
    metrics
        .registry()
        .gaugesFrom(
            metric(MetricType.GAUGE, "g", "name"),
            series -> values.forEach((name, value) -> series.call(value, name)));
    assertThat(scrape()).contains("# HELP g Help.\n# TYPE g gauge\ng{name=\"\\\"a\"} 255\n");
    values.clear();
    assertThat(scrape()).doesNotContain("# TYPE g ");
  }

  @Test
  void metersGetTheHelpTextOfTheirExportedName() {
    Map<String, String> help =
        Map.of("a_total", "A.", "b_total", "B.", "c_seconds", "C.", "d", "D.", "e_info", "E.");
    try (Metrics described = new Metrics(help)) {
      Meters meters = described.kubernetesMeters();
      meters.counter("a").increment();
      meters.counter("b", () -> 1);
      meters.timer("c").record(Duration.ZERO);
      meters.gauge("d", () -> 1);
      meters.info("e", "hash").set("1");
      meters.gauge("unknown", () -> 1);
      List<String> lines = new String(described.scrape(), StandardCharsets.UTF_8).lines().toList();
      help.forEach((name, text) -> assertThat(lines).contains("# HELP " + name + " " + text));
      assertThat(lines).contains("# HELP unknown " + Metrics.PLUGIN_HELP);
    }
  }

  @Test
  void anExtensionsMetersHaveItsName() {
    Meters meters = metrics.meters("storage-h2");
    meters.counter("commits", "kind", "put").increment();
    meters.counter("commits", "kind", "put").add(2);
    meters.timer("flush").record(Duration.ofMillis(250));
    AtomicLong size = new AtomicLong(7);
    meters.gauge("size", size::get);
    assertThat(value("binnacle_storage_h2_commits_total", "kind=\"put\"")).isEqualTo(3);
    assertThat(value("binnacle_storage_h2_flush_seconds_count")).isEqualTo(1);
    assertThat(value("binnacle_storage_h2_flush_seconds_sum")).isEqualTo(0.25);
    assertThat(value("binnacle_storage_h2_size")).isEqualTo(7);
    size.set(8);
    assertThat(value("binnacle_storage_h2_size")).isEqualTo(8);
  }

  @Test
  void theTimeSeriesOfAMeterAreOneMetric() {
    Meters meters = metrics.meters("a.b");
    meters.counter("calls_total", "result", "success").increment();
    meters.counter("calls", "result", "failure").add(2);
    Meters.InfoMetric info = meters.info("config", "hash", "file", "f");
    info.set("old");
    info.set("new");

    assertThat(scrape())
        .containsOnlyOnce("# TYPE binnacle_a_b_calls_total counter\n")
        .contains("binnacle_a_b_config_info{file=\"f\",hash=\"new\"} 1\n")
        .doesNotContain("hash=\"old\"");
    assertThat(value("binnacle_a_b_calls_total", "success")).isEqualTo(1);
    assertThat(value("binnacle_a_b_calls_total", "failure")).isEqualTo(2);
  }

  @Test
  void aBrokenMeterDoesNotFailTheScrape() {
    Meters meters = metrics.meters("a");
    meters.gauge(
        "broken",
        () -> {
          throw new IllegalStateException("planted");
        });
    meters.counter("negative", () -> -1);
    meters.gauge("twice_seconds", () -> 1, "as", "gauge");
    meters.timer("twice", "as", "timer").record(Duration.ZERO);
    meters.gauge("intact", () -> 7);

    assertThat(value("binnacle_a_intact")).isEqualTo(7);
    assertThat(scrape())
        .containsOnlyOnce("# TYPE binnacle_a_twice_seconds ")
        .doesNotContain("binnacle_a_broken", "binnacle_a_negative");
  }

  @Test
  void garbageCollectionsAreMeasured() throws Exception {
    System.gc();

    Polling.eventually(() -> scrape().contains("cause=\"System.gc()\""));
    Polling.eventually(() -> value("jvm_gc_memory_allocated_bytes_total") > 1e6);
    assertThat(value("jvm_gc_live_data_size_bytes"))
        .isBetween(1e6, value("jvm_gc_max_data_size_bytes"));
  }

  @Test
  void theProcessIsStillMeasuredAfterAnotherServerHasStopped() {
    Metrics other = new Metrics();
    other.close();
    other.close();

    assertThat(scrape()).contains("jvm_memory_used_bytes", "jvm_gc_memory_allocated_bytes_total");
  }

  @Test
  void theVersionsOfAResourceHaveOneTimeSeries() {
    metrics.storage().of(new GroupVersionResource("a.io", "v1", "boats")).recordList(5, 2);
    metrics.storage().of(new GroupVersionResource("a.io", "v2", "boats")).recordList(1, 1);
    metrics.storage().of(new GroupVersionResource("a.io", "v1", "cars")).countInitialization();

    assertThat(scrape())
        .contains(
            "apiserver_cache_list_fetched_objects_total{group=\"a.io\",index=\"\",resource=\"boats\"}"
                + " 6\n",
            "apiserver_watch_cache_events_received_total{group=\"a.io\",resource=\"boats\"} 0\n")
        .containsOnlyOnce("resource=\"cars\"");
  }

  @Test
  void aPluginCannotReplaceAMetricOfTheServer() {
    metrics.requests().record(labels(200), Duration.ofMillis(30), Duration.ZERO);
    metrics.kubernetesMeters().gauge("apiserver_request_duration_seconds", () -> 7);

    assertThat(scrape()).containsOnlyOnce("# TYPE apiserver_request_duration_seconds ");
    assertThat(value("apiserver_request_duration_seconds_count")).isEqualTo(1);
  }

  @Test
  void theProcessIsMeasured() {
    assertThat(scrape()).contains("jvm_memory_used_bytes").contains("process_cpu_usage");
    assertThat(value("process_start_time_seconds"))
        .isEqualTo(ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
    assertThat(value("process_cpu_seconds_total")).isBetween(0.01, 1e6);
  }

  @Test
  @Tag(Tier.FULL)
  void memoryAndFilesOfTheProcessAreMeasured() {
    assertThat(value("process_open_fds")).isBetween(3.0, value("process_max_fds"));
    assertThat(value("process_resident_memory_bytes"))
        .isBetween(10e6, value("process_virtual_memory_bytes"));
  }

  @Test
  void certificatesAreCountedByHowLongTheyAreStillValid() {
    metrics.recordClientCertificate(Duration.ZERO);
    metrics.recordClientCertificate(Duration.ofHours(3));
    metrics.recordClientCertificate(Duration.ofDays(3650));
    String bucket = "apiserver_client_certificate_expiration_seconds_bucket";
    assertThat(value(bucket, "le=\"0.0\"")).isEqualTo(1);
    assertThat(value(bucket, "le=\"7200.0\"")).isEqualTo(1);
    assertThat(value(bucket, "le=\"21600.0\"")).isEqualTo(2);
    assertThat(value(bucket, "le=\"3.1104E7\"")).isEqualTo(2);
    assertThat(value(bucket, "le=\"+Inf\"")).isEqualTo(3);
  }

  @Test
  void reportsTheLeaderAsEtcdDoes() {
    metrics.registerLeaderMetrics(() -> true, () -> 3);
    assertThat(value("etcd_server_has_leader")).isEqualTo(1);
    assertThat(value("etcd_server_leader_changes_seen_total")).isEqualTo(3);
  }
}

package io.binnacle.servertests.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ClientException;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.server.runtime.MetricHelp;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.GeneratedPage;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the metrics of a server with what `docs/operations/monitoring.md`, the alert rules and
/// the dashboard say of them, and generates `docs/reference/metrics.md`.
@Tag(Tier.FULL)
class MonitoringTest {
  private static final Path DOCS = Checkout.resolve("docs");
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([a-z_]+)` \\| ([^|]*) \\| [KE, ]+ \\| ([^|]+) \\|$");
  private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z0-9_:]+)(?:\\{(.*)\\})? \\S+");
  private static final Pattern LABEL = Pattern.compile("([a-zA-Z_]+) *(?:=~|!~|!=|=) *\"");

  /// A metric in an expression: what else looks like one is a function, a keyword or a label.
  private static final Pattern METRIC =
      Pattern.compile(
          "\\b((?:apiserver|binnacle|etcd|jvm|process|workqueue)_[a-z_]+)(?:\\{([^}]*)\\})?");

  private static final Pattern CHOSEN = Pattern.compile("(?i)=\"[^\"]*(chosen|v1\\.4711)");

  /// There are no samples of these before something has gone wrong, or without other members.
  private static final Set<String> ONLY_SOMETIMES =
      Set.of(
          "apiserver_audit_error_total",
          "apiserver_flowcontrol_rejected_requests_total",
          "apiserver_request_terminations_total",
          "apiserver_storage_transformation_operations_total",
          "binnacle_file_broken",
          "etcd_network_peer_round_trip_time_seconds_bucket");

  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(100);

  @TempDir private static Path folder;
  private static ServerHere server;

  /// The labels of each metric.
  private static final Map<String, Set<String>> METRICS = new HashMap<>();

  private static final Map<String, MetricFamily> FAMILIES = new HashMap<>();

  @BeforeAll
  static void start() throws Exception {
    server =
        ServerHere.start(
            folder.resolve("data"),
            "--scheduled-backups",
            "--etcd-port",
            "0",
            "--controllers",
            "deployment-controller",
            "--scheduler=false",
            "--nodes",
            "0");
    get("/api/v1/namespaces");
    get(
        "/api/v1/namespaces?watch=true&timeoutSeconds=1&sendInitialEvents=true"
            + "&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true");
    String scrape = scrapeWithControllers();
    scrape.lines().filter(line -> !line.startsWith("#")).forEach(MonitoringTest::add);
    FAMILIES.putAll(MetricFamily.parse(scrape + get("/metrics/slis")));
  }

  /// Waits for the metrics that come late. The scrape that first has them may have passed others of
  /// the same controller before these appeared, so another one is returned.
  private static String scrapeWithControllers() throws Exception {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!hasLateMetrics(get("/metrics")) && System.nanoTime() < end) {
      Thread.sleep(PAUSE);
    }
    return get("/metrics");
  }

  /// Controllers begin to work a while after the server is ready, also the one that creates the
  /// APIServices. Of the metrics of a queue, the depth is the last to appear.
  private static boolean hasLateMetrics(String text) {
    return text.contains("\nworkqueue_depth{name=\"deployment-controller\"}")
        && text.contains("\naggregator_unavailable_apiservice{");
  }

  /// Tries again while a busy machine does not even accept connections.
  private static String get(String path) throws ClientException, InterruptedException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      try {
        return server.admin().get(path).text();
      } catch (ClientException unreachable) {
        if (System.nanoTime() > end) {
          throw unreachable;
        }
        Thread.sleep(PAUSE);
      }
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static void add(String line) {
    Matcher sample = SAMPLE.matcher(line);
    assertThat(sample.matches()).as(line).isTrue();
    Set<String> labels = METRICS.computeIfAbsent(sample.group(1), _ -> new HashSet<>());
    if (sample.group(2) != null) {
      labels.addAll(labels(sample.group(2)));
    }
  }

  private static List<String> labels(String text) {
    return LABEL.matcher(text).results().map(found -> found.group(1)).toList();
  }

  /// @param here what the table says of the metric in this server
  record Row(String metric, List<String> labels, String here) {}

  static Stream<Row> rows() throws IOException {
    return ROW.matcher(Files.readString(DOCS.resolve("operations/monitoring.md")))
        .results()
        .map(
            row ->
                new Row(
                    row.group(1),
                    Pattern.compile("`([a-zA-Z_]+)`")
                        .matcher(row.group(2))
                        .results()
                        .map(label -> label.group(1))
                        .toList(),
                    row.group(3)));
  }

  @ParameterizedTest
  @MethodSource("rows")
  void metricsOfOtherDashboardsAreThereOrHaveAReason(Row row) {
    String name = METRICS.containsKey(row.metric()) ? row.metric() : row.metric() + "_bucket";
    if (row.here().equals("yes")) {
      assertThat(METRICS).containsKey(name);
      assertThat(METRICS.get(name)).containsAll(row.labels());
    } else if (row.here().startsWith("no: ")) {
      assertThat(METRICS).doesNotContainKey(name);
    }
  }

  @Test
  void noLabelHasWhatAClientChose() throws Exception {
    String namespace =
        """
        {"metadata": {"name": "chosen", "labels": {"pod-security.kubernetes.io/warn": "baseline",
         "pod-security.kubernetes.io/warn-version": "v1.4711"}}}
        """;
    String pod =
        """
        {"metadata": {"name": "chosen"}, "spec": {"containers": [{"name": "a", "image": "a"}]}}
        """;
    assertThat(send("POST", "/api/v1/namespaces", namespace)).isEqualTo(201);
    send("POST", "/api/v1/namespaces/chosen/pods?fieldManager=chosen", pod);
    for (String path :
        List.of(
            "/chosen",
            "/healthz/chosen",
            "/openapi/v3/apis/chosen/v1",
            "/api/chosen/pods",
            "/api/v1/chosen",
            "/api/v1/pods?labelSelector=chosen&dryRun=chosen",
            "/api/v1/namespaces/chosen/pods/chosen/chosen",
            "/apis/chosen/v1/pods")) {
      for (String method : List.of("GET", "DELETE", "CHOSEN")) {
        send(method, path, "{}");
      }
    }
    assertThat((get("/metrics") + get("/metrics/slis")).lines())
        .noneMatch(line -> CHOSEN.matcher(line).find());
  }

  private static int send(String method, String path, String body) throws ClientException {
    return server.admin().send(method, path, "application/json", body).status();
  }

  @Test
  void everyScrapedMetricHasHelp() {
    assertThat(FAMILIES)
        .hasSizeGreaterThan(100)
        .allSatisfy(
            (name, family) ->
                assertThat(family.help()).as(name).isNotBlank().isNotEqualTo(Metrics.PLUGIN_HELP));
  }

  @Test
  void everyMeterInMainCodeHasHelp() throws IOException {
    Set<String> described = MetricHelp.load().keySet();
    assertThat(MeterNames.inMainCode())
        .hasSizeGreaterThan(60)
        .allSatisfy(
            name ->
                assertThat(described)
                    .withFailMessage("add the metric %s to metric-help.txt", name)
                    .anyMatch(
                        Pattern.compile("(.+_)?" + name + "(_total|_seconds|_info)?")
                            .asMatchPredicate()));
  }

  @Test
  void theReferenceListsEveryScrapedMetric() {
    assertThat(MetricsPage.names())
        .as("the names in metric-help.txt and registered-metrics.txt")
        .containsAll(FAMILIES.keySet());
  }

  @Test
  void theReferenceIsCurrent() throws IOException {
    GeneratedPage.assertCurrent("docs/reference/metrics.md", MetricsPage.render(FAMILIES));
  }

  @Test
  void theTableIsRead() throws Exception {
    assertThat(rows()).hasSizeGreaterThan(40);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yaml", "dashboard.json"})
  void ourAlertRulesAndDashboardFindTheirMetrics(String file) throws Exception {
    String text = Files.readString(DOCS.resolve("monitoring").resolve(file)).replace("\\\"", "\"");
    List<MatchResult> found = METRIC.matcher(text).results().toList();
    assertThat(found).hasSizeGreaterThan(10);
    for (MatchResult metric : found) {
      if (!ONLY_SOMETIMES.contains(metric.group(1))) {
        assertThat(METRICS).containsKey(metric.group(1));
        if (metric.group(2) != null) {
          // Prometheus adds this one.
          assertThat(METRICS.get(metric.group(1)))
              .containsAll(
                  labels(metric.group(2)).stream().filter(l -> !l.equals("instance")).toList());
        }
      }
    }
  }
}

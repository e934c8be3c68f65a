package io.binnacle.servertests.monitoring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.server.runtime.MetricHelp;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Renders `docs/reference/metrics.md` from the template `metrics-page.txt`.
final class MetricsPage {
  private static final String OWN = "binnacle_";

  /// Metrics that appear only after a client has called the etcd API, or a plugin has failed.
  private static final Map<String, MetricFamily> NOT_SCRAPED =
      Map.of(
          "binnacle_etcd_calls_total",
          new MetricFamily("counter", List.of("code", "method"), ""),
          "binnacle_plugin_failures_total",
          new MetricFamily("counter", List.of("extension", "extension_point", "type"), ""));

  private MetricsPage() {}

  /// Returns the names of all metrics on the page.
  static NavigableSet<String> names() {
    NavigableSet<String> names = new TreeSet<>(MetricHelp.load().keySet());
    JarResource.text(MetricsPage.class, "registered-metrics.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .forEach(names::add);
    return names;
  }

  /// @param scraped provides the types and labels
  static String render(Map<String, MetricFamily> scraped) {
    Map<String, MetricFamily> families = new TreeMap<>(NOT_SCRAPED);
    families.putAll(scraped);
    return JarResource.text(MetricsPage.class, "metrics-page.txt")
        .replace("@OWN@", ownRows(families))
        .replace("@OTHERS@", otherNames());
  }

  private static String ownRows(Map<String, MetricFamily> families) {
    Map<String, String> help = MetricHelp.load();
    List<String> own = names().stream().filter(name -> name.startsWith(OWN)).toList();
    assertThat(families.keySet()).as("the scraped metrics and NOT_SCRAPED").containsAll(own);
    return families.entrySet().stream()
        .filter(metric -> own.contains(metric.getKey()))
        .map(
            metric ->
                "| `%s` | %s | %s | %s |"
                    .formatted(
                        metric.getKey(),
                        metric.getValue().type(),
                        codeList(metric.getValue().labels()),
                        help.get(metric.getKey())))
        .collect(joining("\n"));
  }

  private static String otherNames() {
    Map<String, List<String>> groups =
        names().stream()
            .filter(name -> !name.startsWith(OWN))
            .collect(
                Collectors.groupingBy(MetricsPage::groupOf, TreeMap::new, Collectors.toList()));
    return groups.entrySet().stream()
        .map(group -> "### " + group.getKey() + "\n\n" + codeList(group.getValue()))
        .collect(joining("\n\n"));
  }

  private static String groupOf(String name) {
    return switch (name.replaceFirst("^apiserver_", "").split("_", 2)[0]) {
      case "admission", "manifest", "mutating", "validating", "pod", "webhooks" -> "Admission";
      case "aggregator", "kube" -> "Aggregation";
      case "audit" -> "Audit";
      case "authenticated", "authentication", "client", "serviceaccount" -> "Authentication";
      case "authorization", "impersonation" -> "Authorization";
      case "leader", "workqueue" -> "Controllers";
      case "encryption", "envelope" -> "Encryption";
      case "jvm", "process", "system" -> "JVM and process";
      case "flowcontrol" -> "Priority and Fairness";
      case "cache", "etcd", "resource", "storage" -> "Storage and etcd";
      case "init", "terminated", "watch" -> "Watches";
      default -> "API server";
    };
  }

  private static String codeList(Collection<String> names) {
    return names.stream().map(name -> "`" + name + "`").collect(joining(", "));
  }
}

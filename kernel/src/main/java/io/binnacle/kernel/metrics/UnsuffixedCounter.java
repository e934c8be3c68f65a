package io.binnacle.kernel.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// A counter with one label, whose name does not end with `_total`: the Prometheus library adds
/// that to the names of its counters, and some of kube-apiserver's lack it. Thread-safe.
final class UnsuffixedCounter {
  private final MetricDefinition metric;
  private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

  /// @param metric has one label, whose values need no escaping
  UnsuffixedCounter(MetricDefinition metric) {
    this.metric = metric;
  }

  void increment(String value) {
    counts.computeIfAbsent(value, _ -> new LongAdder()).increment();
  }

  /// Returns the counter in Prometheus' text format; empty while it has no values.
  String scrape() {
    if (counts.isEmpty()) {
      return "";
    }
    String name = metric.name();
    String label = metric.labels().getFirst();
    StringBuilder text = new StringBuilder();
    text.append("# HELP " + name + " " + metric.help() + "\n");
    text.append("# TYPE " + name + " counter\n");
    new TreeMap<>(counts)
        .forEach(
            (value, count) ->
                text.append(name + "{" + label + "=\"" + value + "\"} " + count + "\n"));
    return text.toString();
  }
}

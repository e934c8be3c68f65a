package io.binnacle.kernel.metrics;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// A counter with one label, whose name does not end with `_total`: the Prometheus library adds
/// that to the names of its counters, and some of kube-apiserver's lack it. Thread-safe.
final class UnsuffixedCounter {
  private final String name;
  private final String help;
  private final String label;
  private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

  /// @param label the name of the label, whose values need no escaping
  UnsuffixedCounter(String name, String help, String label) {
    this.name = name;
    this.help = help;
    this.label = label;
  }

  void increment(String value) {
    counts.computeIfAbsent(value, _ -> new LongAdder()).increment();
  }

  /// Returns the counter in Prometheus' text format; empty while it has no values.
  String scrape() {
    if (counts.isEmpty()) {
      return "";
    }
    StringBuilder text = new StringBuilder();
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name).append(" counter\n");
    new TreeMap<>(counts)
        .forEach(
            (value, count) ->
                text.append(name)
                    .append('{')
                    .append(label)
                    .append("=\"")
                    .append(value)
                    .append("\"} ")
                    .append(count.sum())
                    .append('\n'));
    return text.toString();
  }
}

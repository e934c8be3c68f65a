package io.binnacle.controllers.hollownode.kubelet;

import java.time.Instant;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The samples of one metric in the text format of Prometheus. Confined to one thread.
final class MetricFamily {
  private final String name;
  private final StringBuilder text = new StringBuilder();

  private MetricFamily(String name, String help, String type) {
    this.name = name;
    text.append("# HELP %s %s\n# TYPE %s %s\n".formatted(name, help, name, type));
  }

  static MetricFamily counter(String name, String help) {
    return new MetricFamily(name, help, "counter");
  }

  static MetricFamily gauge(String name, String help) {
    return new MetricFamily(name, help, "gauge");
  }

  static String text(MetricFamily... families) {
    return Stream.of(families).map(family -> family.text).collect(Collectors.joining());
  }

  MetricFamily add(Map<String, String> labels, Number value, Instant time) {
    append(labels, value).append(' ').append(time.toEpochMilli()).append('\n');
    return this;
  }

  MetricFamily add(Map<String, String> labels, Number value) {
    append(labels, value).append('\n');
    return this;
  }

  private StringBuilder append(Map<String, String> labels, Number value) {
    StringJoiner pairs = new StringJoiner(",", "{", "}").setEmptyValue("");
    new TreeMap<>(labels).forEach((label, text) -> pairs.add(label + "=\"" + escape(text) + "\""));
    return text.append(name).append(pairs).append(' ').append(value);
  }

  private static String escape(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}

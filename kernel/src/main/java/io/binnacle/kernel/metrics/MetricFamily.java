package io.binnacle.kernel.metrics;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// A metric with a time series for each combination of label values. Unlike those of the Prometheus
/// library, a scrape of ten thousand series takes milliseconds. Thread-safe.
///
/// @param <S> a time series
abstract class MetricFamily<S> {
  /// So many series are more than the resources and verbs of any cluster need. What comes after
  /// them is counted in one series, so that no client can fill the memory.
  private static final int MAX_SERIES = 50_000;

  private final String name;
  private final byte[] head;
  private final String[] labels;
  private final Map<String, S> series = new ConcurrentSkipListMap<>();

  /// The same series by their label values, which is faster to look up.
  private final Map<List<String>, S> byValues = new ConcurrentHashMap<>();

  MetricFamily(String name, String type, String help, String... labels) {
    this.name = name;
    this.head =
        ScrapeOutput.encode("# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n");
    this.labels = labels;
  }

  /// Creates a time series without values.
  ///
  /// @param labelText the labels without braces; may be empty
  abstract S create(String labelText);

  /// Writes the lines of a time series.
  abstract void write(S one, ScrapeOutput out);

  final String name() {
    return name;
  }

  /// Returns the start of a line, up to the value.
  ///
  /// @param suffix follows the name
  final byte[] lineStart(String suffix, String labelText) {
    return ScrapeOutput.encode(
        name + suffix + (labelText.isEmpty() ? " " : "{" + labelText + "} "));
  }

  /// Returns the time series of these label values, in the order of the labels' names.
  S series(String... values) {
    S existing = byValues.get(Arrays.asList(values));
    return existing == null ? add(values) : existing;
  }

  private synchronized S add(String[] values) {
    boolean hasRoom = byValues.size() < MAX_SERIES || byValues.containsKey(Arrays.asList(values));
    String[] bounded = hasRoom ? values : others();
    S one = series.computeIfAbsent(labelText(bounded), this::create);
    byValues.put(List.of(bounded), one);
    return one;
  }

  final Collection<S> series() {
    return series.values();
  }

  private String[] others() {
    String[] values = new String[labels.length];
    Arrays.fill(values, "other");
    return values;
  }

  private String labelText(String[] values) {
    if (values.length != labels.length) {
      throw new IllegalArgumentException(name + " has " + labels.length + " labels");
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < labels.length; i++) {
      text.append(i == 0 ? "" : ",").append(labels[i]).append("=\"");
      text.append(escape(values[i])).append('"');
    }
    return text.toString();
  }

  static String escape(String value) {
    boolean isPlain = value.indexOf('\\') < 0 && value.indexOf('"') < 0 && value.indexOf('\n') < 0;
    return isPlain ? value : value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }

  final void writeHead(ScrapeOutput out) {
    out.add(head);
  }

  /// Writes all time series; nothing while there are none.
  final void write(ScrapeOutput out) {
    if (!series.isEmpty()) {
      writeHead(out);
      series.values().forEach(one -> write(one, out));
    }
  }
}

package io.binnacle.kernel.metrics;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.lazy.Lazy;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The metrics that a package defines in its `metrics.txt`. Thread-safe.
///
/// ```
/// histogram workqueue_work_duration_seconds
///   labels  name
///   buckets 0.1 1 10
///   help    How long in seconds processing an item
///           from workqueue takes.
/// ```
///
/// Blank lines separate the entries, and lines that start with `#` are comments. A value continues
/// on the lines that are indented to its column.
public final class MetricTable {
  static final MetricTable KERNEL = new MetricTable(MetricTable.class);

  private static final String CONTINUATION = "\n" + " ".repeat(10);

  private final Lazy<Map<String, MetricDefinition>> definitions;

  /// @param owner a class in the package of the file
  public MetricTable(Class<?> owner) {
    definitions = new Lazy<>(() -> parse(JarResource.text(owner, "metrics.txt")));
  }

  public MetricDefinition get(String name) {
    MetricDefinition definition = definitions.get().get(name);
    if (definition == null) {
      throw new IllegalArgumentException("metrics.txt lacks " + name);
    }
    return definition;
  }

  static Map<String, MetricDefinition> parse(String text) {
    Map<String, MetricDefinition> byName = new HashMap<>();
    String unfolded = text.replace("\r\n", "\n").replace(CONTINUATION, " ");
    for (String entry : unfolded.split("\n\n", -1)) {
      List<String> lines = entry.lines().filter(line -> !line.startsWith("#")).toList();
      if (!lines.isEmpty()) {
        MetricDefinition definition = parseEntry(lines);
        byName.put(definition.name(), definition);
      }
    }
    return byName;
  }

  private static MetricDefinition parseEntry(List<String> lines) {
    List<String> heading = words(lines.getFirst());
    List<String> labels = List.of();
    List<Double> buckets = List.of();
    String help = "";
    for (String line : lines.subList(1, lines.size())) {
      String[] field = line.strip().split(" ", 2);
      switch (field[0]) {
        case "labels" -> labels = words(field[1]);
        case "buckets" -> buckets = words(field[1]).stream().map(Double::valueOf).toList();
        case "help" -> help = field[1].strip();
        default -> throw new IllegalArgumentException("metrics.txt has an unknown field: " + line);
      }
    }
    var type = MetricDefinition.Type.valueOf(heading.get(0).toUpperCase(Locale.ROOT));
    return new MetricDefinition(type, heading.get(1), labels, buckets, help);
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split(" ", -1));
  }
}

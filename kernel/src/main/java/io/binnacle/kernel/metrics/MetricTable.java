package io.binnacle.kernel.metrics;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.lazy.Lazy;
import java.util.ArrayList;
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

  private static final String CONTINUATION = " ".repeat(10);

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

  /// Runs at startup, before anything is compiled, so it avoids streams and regular expressions.
  static Map<String, MetricDefinition> parse(String text) {
    Map<String, MetricDefinition> byName = new HashMap<>();
    List<String> entry = new ArrayList<>();
    for (String line : text.concat("\n").split("\n", -1)) {
      if (line.isBlank()) {
        if (!entry.isEmpty()) {
          MetricDefinition definition = parseEntry(entry);
          byName.put(definition.name(), definition);
        }
        entry.clear();
      } else if (line.startsWith(CONTINUATION)) {
        entry.add(String.join(" ", entry.removeLast(), line.strip()));
      } else if (!line.startsWith("#")) {
        entry.add(line.strip());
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
      String[] field = line.split(" ", 2);
      switch (field[0]) {
        case "labels" -> labels = words(field[1]);
        case "buckets" -> buckets = numbers(field[1]);
        case "help" -> help = field[1].strip();
        default -> throw new IllegalArgumentException("metrics.txt has an unknown field: " + line);
      }
    }
    var type = MetricDefinition.MetricType.valueOf(heading.get(0).toUpperCase(Locale.ROOT));
    return new MetricDefinition(type, heading.get(1), labels, buckets, help);
  }

  private static List<Double> numbers(String text) {
    List<Double> numbers = new ArrayList<>();
    for (String word : words(text)) {
      numbers.add(Double.valueOf(word));
    }
    return List.copyOf(numbers);
  }

  private static List<String> words(String text) {
    return List.of(text.strip().split(" ", -1));
  }
}

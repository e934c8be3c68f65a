package io.binnacle.benchmarks.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Collects results as the rows of a Markdown table.
final class Report {
  private final List<String> rows = new ArrayList<>();

  /// The values that a result is compared with; an empty one is unknown.
  ///
  /// @param target the value to reach
  /// @param upstream the value of kube-apiserver
  record Reference(String target, String upstream) {
    Reference andUpstream(String value) {
      return new Reference(target, value);
    }
  }

  static Reference target(String value) {
    return new Reference(value, "");
  }

  static Reference upstream(String value) {
    return new Reference("", value);
  }

  /// Adds a result other than processor time, such as the start-up time or the heap in use.
  void addValue(String work, Reference reference, String measured) {
    String perSecond = "";
    addRow(work, reference.target(), reference.upstream(), measured, perSecond);
  }

  /// Adds the cost of an operation, in milliseconds of the server's processor time.
  ///
  /// @param reference the medians that the cost is compared with
  void addCost(String work, Reference reference, Samples samples) {
    addRow(
        work,
        reference.target(),
        reference.upstream(),
        medianAndRange(samples.cpuMillis()),
        number(samples.perSecond()));
  }

  private void addRow(String... cells) {
    String row = "| " + String.join(" | ", cells) + " |";
    rows.add(row);
    System.err.println(row);
  }

  static String medianAndRange(List<Double> values) {
    List<Double> ascending = values.stream().sorted().toList();
    return "%s (%s to %s)"
        .formatted(
            number(ascending.get(ascending.size() / 2)),
            number(ascending.getFirst()),
            number(ascending.getLast()));
  }

  static String number(double value) {
    String format = Math.abs(value) < 0.1 ? "%.4f" : Math.abs(value) < 10 ? "%.2f" : "%,.0f";
    return String.format(Locale.ROOT, format, value);
  }

  String table() {
    return """
    | work | to reach | Kubernetes 1.36 | measured: median (range) | per second |
    |---|---|---|---|---|
    %s
    """
        .formatted(String.join("\n", rows));
  }
}

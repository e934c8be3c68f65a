package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.number;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;

/// A Markdown table with the results of upstream, optionally a release, and Binnacle, and with
/// Binnacle's ratios to the others. It prints a row as soon as its results are known. Thread-safe.
final class ComparisonTable implements AutoCloseable {
  private static final Cell MISSING = new Cell("", OptionalDouble.empty());

  private final Consumer<String> out;
  private final boolean hasUpstream;
  private final Column upstream = new Column("upstream");
  private final Column binnacle = new Column("Binnacle");
  private final Column release = new Column("release");
  private final List<Column> baselines;
  private final Set<String> incomplete = new LinkedHashSet<>();

  private record Cell(String text, OptionalDouble value) {}

  /// @param hasUpstream false if only Binnacle is measured
  ComparisonTable(boolean hasUpstream, Consumer<String> out) {
    this(hasUpstream, /* hasRelease= */ false, out);
  }

  ComparisonTable(boolean hasUpstream, boolean hasRelease, Consumer<String> out) {
    this.hasUpstream = hasUpstream;
    this.out = out;
    this.baselines = hasRelease ? List.of(upstream, release) : List.of(upstream);
    out.accept(
        hasRelease
            ? "| Measurement | Upstream | Release | This build | Ratio to upstream | Ratio to release |"
            : "| Measurement | Upstream | Binnacle | Ratio |");
    out.accept("|" + "---|---|".repeat(1 + baselines.size()));
  }

  Column release() {
    return release;
  }

  Column upstream() {
    return upstream;
  }

  Column binnacle() {
    return binnacle;
  }

  /// The results of one control plane. Results with the same title share a row.
  final class Column {
    private final String name;
    private final Map<String, Cell> cells = new LinkedHashMap<>();

    private Column(String name) {
      this.name = name;
    }

    void add(String title, double value) {
      add(title, new Samples(List.of(value)));
    }

    void add(String title, Samples samples) {
      put(this, title, new Cell(samples.text(), OptionalDouble.of(samples.median())));
    }

    /// Adds the CPU time of an operation, in milliseconds.
    void addCost(String operation, Samples samples) {
      add(operation + ", CPU ms", samples);
    }

    /// Adds a result without a ratio, such as how far a measurement got within its time limit.
    void addText(String title, String text) {
      put(this, title, new Cell(text, OptionalDouble.empty()));
    }
  }

  private synchronized void put(Column column, String title, Cell cell) {
    System.err.println("# " + column.name + ": " + title + ": " + cell.text());
    column.cells.put(title, cell);
    incomplete.add(title);
    if (isComplete(title)) {
      incomplete.remove(title);
      print(title);
    }
  }

  private boolean isComplete(String title) {
    return binnacle.cells.containsKey(title)
        && baselines.stream()
            .filter(column -> hasUpstream || column != upstream)
            .allMatch(column -> column.cells.containsKey(title));
  }

  private void print(String title) {
    List<Cell> theirs =
        baselines.stream().map(column -> column.cells.getOrDefault(title, MISSING)).toList();
    Cell ours = binnacle.cells.getOrDefault(title, MISSING);
    List<String> row = new ArrayList<>(List.of(title));
    theirs.forEach(cell -> row.add(cell.text()));
    row.add(ours.text());
    theirs.forEach(cell -> row.add(ratio(ours, cell)));
    out.accept("| " + String.join(" | ", row) + " |");
  }

  private static String ratio(Cell ours, Cell theirs) {
    return ours.value().isPresent() && theirs.value().orElse(0) > 0
        ? number(ours.value().getAsDouble() / theirs.value().getAsDouble())
        : "";
  }

  /// Prints the rows for which one control plane has no result.
  @Override
  public synchronized void close() {
    incomplete.forEach(this::print);
    incomplete.clear();
  }
}

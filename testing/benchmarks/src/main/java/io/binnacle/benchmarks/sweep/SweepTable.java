package io.binnacle.benchmarks.sweep;

import io.binnacle.benchmarks.load.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of a sweep. Not thread-safe.
final class SweepTable {
  /// Twice the growth of the input, so that noise alone does not raise the flag.
  private static final double MAX_GROWTH = 20;

  private final Map<String, List<Pass>> tasks = new LinkedHashMap<>();

  /// CPU milliseconds for a task's two sizes.
  record Cost(double small, double large) {
    double total() {
      return small + large;
    }
  }

  record Pass(Cost peer, Cost binnacle) {
    double ratio() {
      return binnacle.total() / peer.total();
    }
  }

  /// The first pass of a task counts as young, and the last one as warm.
  void add(String task, Pass pass) {
    tasks.computeIfAbsent(task, _ -> new ArrayList<>()).add(pass);
  }

  void remove(String task) {
    tasks.remove(task);
  }

  /// Returns a Markdown table, with the worst warm ratio first.
  List<String> lines() {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "| Task | Young | Warm | Peer, warm, CPU ms | Binnacle, warm, CPU ms | Growth |",
                "|---|---|---|---|---|---|"));
    tasks.entrySet().stream()
        .sorted(Comparator.comparingDouble(task -> -task.getValue().getLast().ratio()))
        .forEach(task -> lines.add(row(task.getKey(), task.getValue())));
    lines.add(
        "| Geometric mean | %s | %s | | | |".formatted(mean(List::getFirst), mean(List::getLast)));
    return lines;
  }

  private static String row(String task, List<Pass> passes) {
    Pass warm = passes.getLast();
    double growth =
        passes.stream()
            .mapToDouble(pass -> pass.binnacle().large() / pass.binnacle().small())
            .min()
            .orElseThrow();
    return Stream.of(
            passes.getFirst().ratio(), warm.ratio(), warm.peer().total(), warm.binnacle().total())
        .map(Numbers::number)
        .collect(
            Collectors.joining(
                " | ",
                "| " + task + " | ",
                growth > MAX_GROWTH ? " | " + Numbers.number(growth) + " times |" : " | |"));
  }

  private String mean(Function<List<Pass>, Pass> pass) {
    return Numbers.number(
        Math.exp(
            tasks.values().stream()
                .map(pass)
                .mapToDouble(each -> Math.log(each.ratio()))
                .average()
                .orElse(Double.NaN)));
  }
}

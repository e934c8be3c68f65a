package io.binnacle.benchmarks.commands;

import io.binnacle.benchmarks.load.Numbers;
import io.binnacle.benchmarks.load.Samples;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// The results of the commands. Not thread-safe.
final class CommandsTable {
  /// More than the growth of the input, so that noise alone does not raise the flag.
  private static final double MAX_GROWTH = 15;

  private final Map<String, Row> rows = new LinkedHashMap<>();

  enum Size {
    SMALL,
    LARGE
  }

  private record Sample(Size size, boolean isPeer, CommandTime cost) {}

  private record Row(String command, List<Sample> samples) {
    /// Returns NaN if there is no such sample.
    double median(Size size, boolean isPeer, ToDoubleFunction<CommandTime> time) {
      List<Double> values =
          samples.stream()
              .filter(sample -> sample.size() == size && sample.isPeer() == isPeer)
              .map(sample -> time.applyAsDouble(sample.cost()))
              .toList();
      return values.isEmpty() ? Double.NaN : new Samples(values).median();
    }

    Size largest() {
      return samples.getLast().size();
    }

    double seconds() {
      return median(largest(), /* isPeer= */ false, CommandTime::seconds);
    }

    String line() {
      double small =
          largest() == Size.LARGE
              ? median(Size.SMALL, /* isPeer= */ false, CommandTime::seconds)
              : Double.NaN;
      double peer = median(largest(), /* isPeer= */ true, CommandTime::seconds);
      List<String> cells =
          Stream.of(
                  seconds(),
                  median(largest(), /* isPeer= */ false, CommandTime::cpuSeconds),
                  peer,
                  median(largest(), /* isPeer= */ true, CommandTime::cpuSeconds),
                  seconds() / peer,
                  small)
              .map(value -> value.isNaN() ? "" : Numbers.number(value))
              .toList();
      double growth = seconds() / small;
      return "| %s | %s | %s |"
          .formatted(
              command,
              String.join(" | ", cells),
              growth > MAX_GROWTH ? Numbers.number(growth) + " times" : "");
    }
  }

  /// All small samples of a command must come before its large ones.
  void add(String command, Size size, boolean isPeer, CommandTime cost) {
    rows.computeIfAbsent(command, _ -> new Row(command, new ArrayList<>()))
        .samples()
        .add(new Sample(size, isPeer, cost));
  }

  /// Returns a Markdown table, with the slowest command first.
  List<String> lines() {
    return Stream.concat(
            Stream.of(
                "| Command | Seconds | CPU s | Peer, seconds | Peer, CPU s | Ratio"
                    + " | Small input, seconds | Growth |",
                "|---|---|---|---|---|---|---|---|"),
            rows.values().stream()
                .sorted(Comparator.comparingDouble(Row::seconds).reversed())
                .map(Row::line))
        .toList();
  }
}

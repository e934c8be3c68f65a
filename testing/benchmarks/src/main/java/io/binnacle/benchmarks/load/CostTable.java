package io.binnacle.benchmarks.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What each sort of request has cost one server, in the order of measurement.
final class CostTable {
  /// How much of kube-apiserver's processor time a request should take at most.
  enum Aim {
    READ("0.20"),
    WRITE("0.33");

    private final String ratio;

    Aim(String ratio) {
      this.ratio = ratio;
    }
  }

  private record Row(String work, Aim aim, Samples samples) {}

  private final List<Row> rows = new ArrayList<>();

  void add(String work, Aim aim, Samples samples) {
    rows.add(new Row(work, aim, samples));
    System.err.println(work + ": " + Report.medianAndRange(samples.cpuMillis()));
  }

  /// Returns a Markdown table.
  ///
  /// @param upstream what the same requests have cost kube-apiserver, if it was measured
  String table(Optional<CostTable> upstream) {
    StringBuilder table =
        new StringBuilder(
            """
            | work | kube-apiserver, ms | Binnacle, ms | ratio | aim | Binnacle, per second |
            |---|---|---|---|---|---|
            """);
    for (int i = 0; i < rows.size(); i++) {
      int index = i;
      Row row = rows.get(index);
      Optional<Samples> theirs = upstream.map(costs -> costs.rows.get(index).samples());
      List<String> cells =
          List.of(
              row.work(),
              theirs.map(samples -> Report.medianAndRange(samples.cpuMillis())).orElse(""),
              Report.medianAndRange(row.samples().cpuMillis()),
              theirs
                  .map(samples -> Report.number(row.samples().median() / samples.median()))
                  .orElse(""),
              row.aim().ratio,
              Report.number(row.samples().perSecond()));
      table.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }
    return table.toString();
  }
}

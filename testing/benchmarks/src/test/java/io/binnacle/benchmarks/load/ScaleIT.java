package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs every phase of `scale` on a small cluster.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class ScaleIT {

  @Test
  void everyPhaseFinishesAndReportsNumbers() throws Exception {
    ScaleOptions small =
        ScaleOptions.parse(
            ("--nodes 10 --pods 100 --namespaces 2 --rest 1 --churn 2 --churn-rate 10 --jar "
                    + System.getProperty("binnacle.jar"))
                .split(" ", -1));
    List<String> table = new ArrayList<>();

    boolean succeeded = ScaleBenchmark.run(small, table::add);

    List<String[]> rows = table.stream().skip(2).map(row -> row.split(" *\\| *", -1)).toList();
    assertThat(rows).allSatisfy(row -> assertThat(row[3]).matches("[0-9].*"));
    assertThat(rows.stream().map(row -> row[1]).distinct())
        .containsExactly("start", "load", "rest", "churn", "restart", "delete");
    assertThat(table)
        .anyMatch(row -> row.contains("Pod startup") && row.contains("20 measured, 0 failed"))
        .anyMatch(row -> row.contains("ReplicaSet") && row.contains("60 measured, 0 failed"));
    assertThat(succeeded).isTrue();
  }
}

package io.binnacle.benchmarks.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs every task at a small size, without upstream, which takes long to build.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class SweepIT {
  @Test
  void everyTaskFinishesAndHasARow() throws Exception {
    List<String> table = new ArrayList<>();

    boolean succeeded =
        SweepBenchmark.run(
            SweepBenchmark.Options.parse(
                "--jar", System.getProperty("binnacle.jar"), "--passes", "1", "--percent", "1"),
            table::add);

    assertThat(succeeded).isTrue();
    assertThat(SweepBenchmark.tasks())
        .allMatch(
            task -> table.stream().anyMatch(row -> row.startsWith("| " + task.name() + " | ")));
  }
}

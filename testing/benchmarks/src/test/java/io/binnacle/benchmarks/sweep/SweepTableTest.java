package io.binnacle.benchmarks.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.benchmarks.sweep.SweepTable.Cost;
import io.binnacle.benchmarks.sweep.SweepTable.Pass;
import org.junit.jupiter.api.Test;

class SweepTableTest {
  @Test
  void theWorstTaskComesFirstAndGrowthIsFlagged() {
    SweepTable table = new SweepTable();
    Cost peer = new Cost(10, 90);
    table.add("linear", new Pass(peer, new Cost(5, 45)));
    table.add("linear", new Pass(peer, new Cost(1, 9)));
    table.add("quadratic", new Pass(peer, new Cost(2, 198)));
    table.add("quadratic", new Pass(peer, new Cost(1, 39)));

    assertThat(table.lines().stream().skip(2))
        .containsExactly(
            "| quadratic | 2.00 | 0.40 | 100 | 40.0 | 39.0 times |",
            "| linear | 0.50 | 0.10 | 100 | 10.0 | |",
            "| Geometric mean | 1.00 | 0.20 | | | |");
  }
}

package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The controllers of the built jar on a few hollow nodes: every row must tell a number, whatever
/// it is.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class ControllersIT {

  @Test
  void everyRowTellsANumber() throws Exception {
    ControllersOptions few =
        ControllersOptions.parse(
            ("--store memory --only deployment,scheduling --nodes 10 --pods 100 --rounds 1 --jar "
                    + System.getProperty("binnacle.jar"))
                .split(" ", -1));

    String table = ControllersBenchmark.run(few);

    assertThat(table.lines().skip(2))
        .hasSize(2)
        .allSatisfy(row -> assertThat(row.split(" *\\| *", -1)[4]).matches("[0-9.,]+.*"));
  }
}

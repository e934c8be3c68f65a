package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A few definitions on the built jar: every part must work and tell a number, whatever it is.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class DefinitionsIT {

  @Test
  void everyPartTellsANumber() throws Exception {
    DefinitionsOptions few =
        DefinitionsOptions.parse(
            ("--store h2 --definitions 4 --clients 2 --stored 2 --starts 1"
                    + " --warm-up 1 --slice 1 --slices 1 --jar "
                    + System.getProperty("binnacle.jar"))
                .split(" ", -1));

    String table = DefinitionsBenchmark.run(few);

    assertThat(table.lines().skip(2))
        .hasSize(6)
        .allSatisfy(row -> assertThat(row.split(" *\\| *", -1)[4]).matches("-?[0-9.,]+.*"));
  }
}

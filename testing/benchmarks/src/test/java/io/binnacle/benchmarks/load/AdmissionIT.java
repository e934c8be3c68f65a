package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A few webhooks and policies on the built jar: all must be in force and every row tell a number,
/// whatever it is.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class AdmissionIT {

  @Test
  void everyRowTellsANumber() throws Exception {
    AdmissionOptions few =
        AdmissionOptions.parse(
            ("--store memory --stored 4 --warm-up 1 --slice 1 --slices 1 --jar "
                    + System.getProperty("binnacle.jar"))
                .split(" ", -1));

    String table = AdmissionBenchmark.run(few);

    assertThat(table.lines().skip(2))
        .hasSize(4)
        .allSatisfy(row -> assertThat(row.split(" *\\| *", -1)[4]).matches("-?[0-9.,]+ \\(.*\\)"));
  }
}

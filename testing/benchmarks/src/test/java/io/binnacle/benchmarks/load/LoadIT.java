package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs every row of `load` with little load.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class LoadIT {

  @Test
  void everyRowReportsANumber() throws Exception {
    LoadOptions small =
        LoadOptions.parse(
            ("--store memory --pods 100 --watchers 10 --warm-up 1 --slice 1 --slices 1 --jar "
                    + System.getProperty("binnacle.jar"))
                .split(" ", -1));
    List<String> table = new ArrayList<>();

    LoadBenchmark.run(small, table::add);

    assertThat(table.stream().skip(2))
        .hasSize(16)
        .allMatch(row -> row.matches("\\| [^|]+ \\|  \\| [0-9.,]+ \\|  \\|"));
  }
}

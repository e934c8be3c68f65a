package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `control-planes` with few control planes.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class ControlPlanesIT {

  @Test
  void reportsEveryPart() throws Exception {
    ControlPlanesOptions small =
        ControlPlanesOptions.parse(
            Stream.concat(
                    Stream.of("--samples 2 --cycles 10 --idle 5 --rest 1 --jar".split(" ")),
                    Stream.of(System.getProperty("binnacle.jar")))
                .toArray(String[]::new));
    List<String> table = new ArrayList<>();

    ControlPlanesBenchmark.run(small, table::add);

    assertThat(String.join("\n", table))
        .containsPattern("After 10 created and deleted \\| +\\| [0-9.]+ MiB of heap")
        .containsPattern("Create, until the first request succeeds, ms \\| +\\| [1-9]")
        .containsPattern("Fork, ms \\| +\\| [1-9]")
        .containsPattern("5 idle control planes \\| +\\| [0-9.]+ CPU cores");
  }
}

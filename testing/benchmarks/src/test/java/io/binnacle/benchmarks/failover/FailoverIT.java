package io.binnacle.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs one round of `failover`.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class FailoverIT {

  @Test
  void writesSucceedAfterTheLeaderIsKilled(@TempDir Path directory) throws Exception {
    FailoverOptions once =
        FailoverOptions.parse(
            "--rounds",
            "1",
            "--directory",
            directory.toString(),
            "--jar",
            System.getProperty("binnacle.jar"));
    List<String> lines = new ArrayList<>();

    FailoverBenchmark.run(once, lines::add);

    assertThat(lines).hasSize(3);
    assertThat(lines.getFirst()).matches("round 1: through one \\d+ ms, through both \\d+ ms");
  }

  @Test
  void aNewPodRunsAfterTheLeaderIsKilled(@TempDir Path directory) throws Exception {
    FailoverOptions small =
        FailoverOptions.parse(
            "--rounds 1 --nodes 5 --pods 60 --rest 1 --directory %s --jar %s"
                .formatted(directory, System.getProperty("binnacle.jar"))
                .split(" ", -1));
    List<String> lines = new ArrayList<>();

    FailoverBenchmark.run(small, lines::add);

    assertThat(lines)
        .anyMatch(line -> line.matches("round 1: a new Deployment's pod ready \\d+ ms"))
        .contains("round 1: 0 nodes have been NotReady");
  }
}

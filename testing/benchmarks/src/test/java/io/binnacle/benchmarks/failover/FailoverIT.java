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
}

package io.binnacle.compatibility;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Real nodes and their pods survive the loss of the leader, a rolling restart and a CA rotation.
/// The checks are in `nodes/failover.sh`.
@Tag(Tier.LONG)
@Tag(Suite.REAL_NODES)
class RealNodesFailoverIT {
  @Test
  void workloadsAreUndisturbed(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    RealNodes.prepare(directory).run("failover.sh", Duration.ofMinutes(40));
  }
}

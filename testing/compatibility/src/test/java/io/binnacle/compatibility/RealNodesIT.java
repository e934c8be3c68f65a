package io.binnacle.compatibility;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/guides/real-nodes.md` with two real nodes. The checks are in `nodes/guide.sh`.
@Tag(Tier.LONG)
@Tag(Suite.REAL_NODES)
class RealNodesIT {
  @Test
  void nodesJoinAndServeADeployment(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    RealNodes.prepare(directory).run("guide.sh", Duration.ofMinutes(20));
  }
}

package io.binnacle.compatibility;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/operations/kubernetes-upgrades.md` with two real nodes. The checks are in
/// `nodes/upgrade.sh`.
@Tag(Tier.LONG)
@Tag(Suite.REAL_NODES)
class RealNodesUpgradeIT {
  @Test
  void podsKeepRunningFrom136To137(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    RealNodes.runUpgrade(directory, "upgrade.sh", Duration.ofMinutes(25), "1.36", "1.37");
  }
}

package io.binnacle.compatibility;

import static org.assertj.core.api.Assumptions.assumeThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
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
    assumeThat(TestRun.current().kubernetes()).as("a version other than the default").isEmpty();

    RealNodes.prepare(directory).runUpgrade("upgrade.sh", Duration.ofMinutes(25), "1.37");
  }
}

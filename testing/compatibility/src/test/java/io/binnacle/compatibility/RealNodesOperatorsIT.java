package io.binnacle.compatibility;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// cert-manager, an operator with webhooks, and metrics-server run in pods on real nodes. The
/// checks are in `nodes/operators.sh`.
@Tag(Tier.LONG)
@Tag(Suite.REAL_NODES)
class RealNodesOperatorsIT {
  @Test
  void webhooksAndAnAggregatedApiWorkInPods(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    RealNodes.prepareForOperators(directory)
        .run(
            "operators.sh",
            Duration.ofMinutes(30),
            GoProgram.CERT_MANAGER_CONTROLLER.sourceRoot().toString(),
            GoProgram.METRICS_SERVER.sourceRoot().toString());
  }
}

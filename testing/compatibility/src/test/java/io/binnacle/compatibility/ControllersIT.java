package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// The server's own controllers and scheduler pass the cases of kube-controller-manager and
/// kube-scheduler, which are in `go/clientgo/workloads`.
@Tag(Tier.FULL)
class ControllersIT {
  private static final Duration ENDS_WITHIN = Duration.ofMinutes(10);

  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = "memory")
  void controllersAndSchedulerDoTheirWork(Arrangement arrangement) throws Exception {
    Path settings =
        Files.writeString(
            folder.resolve("binnacle.yaml"),
            """
            controllers:
              node-lifecycle-controller: {node-monitor-grace-period: 20s}
              horizontal-pod-autoscaler-controller: {horizontal-pod-autoscaler-sync-period: 5s}
            """);
    Path home = Files.createDirectory(folder.resolve("server"));
    try (Served server =
        arrangement.start(
            home, "--config", settings.toString(), "--controllers", "*", "--scheduler")) {
      new Cases(16, ENDS_WITHIN)
          .pass(
              List.of(GoProgram.WORKLOADS.path().toString(), server.kubeconfig().toString()),
              folder,
              Map.of());
    }
  }
}

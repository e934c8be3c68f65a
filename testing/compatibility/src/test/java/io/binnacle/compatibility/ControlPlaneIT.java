package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// kube-controller-manager and kube-scheduler, as they are released, do with this server what they
/// do with kube-apiserver. The cases are in `go/clientgo/workloads`.
@Tag(Tier.LONG)
@Tag(Suite.UPSTREAM_COMPONENTS)
class ControlPlaneIT {
  private static final Duration ENDS_WITHIN = Duration.ofMinutes(20);

  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = "memory")
  void controllersAndSchedulerDoTheirWork(Arrangement arrangement) throws Exception {
    Path program = GoProgram.WORKLOADS.path();
    Path home = Files.createDirectory(folder.resolve("server"));
    try (Served server = arrangement.start(home, "--enable-admission-plugins", "service-account");
        UpstreamComponent manager = manager(server);
        UpstreamComponent scheduler = scheduler(server)) {
      new Cases(16, ENDS_WITHIN)
          .pass(List.of(program.toString(), server.kubeconfig().toString()), folder, Map.of());
      assertThat(manager.complaints()).isEmpty();
      assertThat(scheduler.complaints()).isEmpty();
    }
  }

  private UpstreamComponent manager(Served server) throws Exception {
    Path authority = server.authority();
    Path key = authority.resolveSibling("ca.key");
    return UpstreamComponent.start(
        GoProgram.CONTROLLER_MANAGER,
        server,
        folder.resolve("controllers.txt"),
        "--use-service-account-credentials",
        "--service-account-private-key-file=" + authority.resolveSibling("sa.key"),
        "--root-ca-file=" + authority,
        "--cluster-signing-cert-file=" + authority,
        "--cluster-signing-key-file=" + key,
        "--node-monitor-grace-period=20s",
        "--horizontal-pod-autoscaler-sync-period=5s");
  }

  private UpstreamComponent scheduler(Served server) throws Exception {
    return UpstreamComponent.start(GoProgram.SCHEDULER, server, folder.resolve("scheduler.txt"));
  }
}

package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random scenarios have the same results with Binnacle's controllers and scheduler as with
/// kube-controller-manager and kube-scheduler. See `go/clientgo/differential/README.md`.
@Tag(Tier.LONG)
@Tag(Suite.DIFFERENTIAL)
class DifferentialIT {
  private static final int SCENARIOS = 2000;
  private static final Duration ENDS_WITHIN = Duration.ofHours(2);

  private static final String CONTROLLERS =
      String.join(
          ",",
          "daemonset-controller",
          "deployment-controller",
          "disruption-controller",
          "endpoints-controller",
          "endpointslice-controller",
          "endpointslice-mirroring-controller",
          "ephemeral-volume-controller",
          "garbage-collector-controller",
          "job-controller",
          "node-lifecycle-controller",
          "persistentvolume-binder-controller",
          "persistentvolume-protection-controller",
          "persistentvolumeclaim-protection-controller",
          "replicaset-controller",
          "replicationcontroller-controller",
          "statefulset-controller",
          "taint-eviction-controller");

  /// The nodes of the scenarios send no heartbeats.
  private static final String GRACE_PERIOD = "24h";

  private static final Path SCHEDULER_CONFIGURATION =
      ModulePaths.GO_SOURCES.resolve("clientgo/differential/scheduler.yaml").toAbsolutePath();

  @TempDir Path folder;

  @Test
  void randomScenariosEndAsInKubernetes() throws Exception {
    TestRun run = TestRun.current();
    try (Served subject = subject();
        Served reference = server("reference");
        UpstreamComponent manager = manager(reference);
        UpstreamComponent scheduler = scheduler(reference)) {
      List<String> command =
          List.of(
              GoProgram.DIFFERENTIAL.path().toString(),
              "-subject=" + subject.kubeconfig(),
              "-reference=" + reference.kubeconfig(),
              "-seed=" + run.seed(DifferentialIT.class),
              "-count=" + SCENARIOS,
              "-duration=" + run.duration(ENDS_WITHIN, ENDS_WITHIN).toSeconds() + "s",
              "-only=" + run.only());
      ProcessResult result = ProcessResult.of(command, folder, Map.of(), "", ENDS_WITHIN);
      System.out.print(result.out());

      assertThat(result.status()).as("see the report above; %s", result.err()).isZero();
      assertThat(manager.complaints()).isEmpty();
      assertThat(scheduler.complaints()).isEmpty();
    }
  }

  @Test
  void onlyKnownDifferencesAreExplained() throws Exception {
    List<String> command = List.of(GoProgram.DIFFERENTIAL_TESTS.path().toString());
    ProcessResult result = ProcessResult.of(command, folder, Map.of(), "", ENDS_WITHIN);

    assertThat(result.status()).as("%s%s", result.out(), result.err()).isZero();
    assertThat(result.out()).isEqualTo("PASS\n");
  }

  private Served subject() throws Exception {
    Path configuration =
        Files.writeString(
            folder.resolve("binnacle.yaml"),
            """
            controllers:
              scheduler:
                config: %s
              node-lifecycle-controller:
                node-monitor-grace-period: %s
                node-startup-grace-period: %s
            """
                .formatted(SCHEDULER_CONFIGURATION, GRACE_PERIOD, GRACE_PERIOD));
    return server(
        "subject", "--config=" + configuration, "--controllers=" + CONTROLLERS, "--scheduler");
  }

  private Served server(String name, String... flags) throws Exception {
    return Arrangement.alone("memory").start(Files.createDirectory(folder.resolve(name)), flags);
  }

  private UpstreamComponent manager(Served server) throws Exception {
    return UpstreamComponent.start(
        GoProgram.CONTROLLER_MANAGER,
        server,
        folder.resolve("controllers.txt"),
        "--controllers=" + CONTROLLERS,
        "--leader-elect=false",
        "--kube-api-qps=5000",
        "--kube-api-burst=5000",
        "--node-monitor-grace-period=" + GRACE_PERIOD,
        "--node-startup-grace-period=" + GRACE_PERIOD,
        "--pvclaimbinder-sync-period=3s");
  }

  private UpstreamComponent scheduler(Served server) throws Exception {
    Path configuration =
        Files.writeString(
            folder.resolve("scheduler.yaml"),
            Files.readString(SCHEDULER_CONFIGURATION)
                + """
                clientConnection: {kubeconfig: %s, qps: 5000, burst: 5000}
                leaderElection: {leaderElect: false}
                """
                    .formatted(server.kubeconfig()));
    return UpstreamComponent.start(
        GoProgram.SCHEDULER, server, folder.resolve("scheduler.txt"), "--config=" + configuration);
  }
}

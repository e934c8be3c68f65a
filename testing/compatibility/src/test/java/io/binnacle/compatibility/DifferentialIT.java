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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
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

  /// On the cluster whose controllers are paused, each item has a process of its own.
  private static final List<String> CONTROLLERS =
      List.of(
          "daemonset-controller",
          "deployment-controller",
          "device-taint-eviction-controller",
          "disruption-controller",
          "endpoints-controller",
          "endpointslice-controller",
          "endpointslice-mirroring-controller",
          "ephemeral-volume-controller",
          "garbage-collector-controller",
          "horizontal-pod-autoscaler-controller",
          "job-controller",
          "persistentvolume-binder-controller",
          "persistentvolume-protection-controller",
          "persistentvolumeclaim-protection-controller",
          "replicaset-controller",
          "replicationcontroller-controller",
          "resourceclaim-controller",
          "statefulset-controller",
          // The first uses an index that only the second creates.
          "taint-eviction-controller,node-lifecycle-controller");

  private static final String ALL_CONTROLLERS = String.join(",", CONTROLLERS);

  /// The nodes of the scenarios send no heartbeats.
  private static final String GRACE_PERIOD = "24h";

  private static final String HPA_PERIOD = "500ms";

  private static final Path SOURCES =
      ModulePaths.GO_SOURCES.resolve("clientgo/differential").toAbsolutePath();
  private static final Path SCHEDULER_CONFIGURATION = SOURCES.resolve("scheduler.yaml");

  @TempDir Path folder;
  private final List<UpstreamComponent> components = new ArrayList<>();

  @AfterEach
  void stopComponents() {
    components.forEach(UpstreamComponent::close);
  }

  @Test
  void randomScenariosEndAsInKubernetes() throws Exception {
    TestRun run = TestRun.current();
    try (Served subject = subject();
        Served reference = server("reference");
        Served pausable = server("pausable")) {
      startManager(reference, ALL_CONTROLLERS);
      startScheduler(reference);
      List<String> processIds = new ArrayList<>(List.of(startScheduler(pausable)));
      for (String controller : CONTROLLERS) {
        processIds.add(startManager(pausable, controller));
      }
      List<String> command =
          List.of(
              GoProgram.DIFFERENTIAL.path().toString(),
              "-subject=" + subject.kubeconfig(),
              "-reference=" + reference.kubeconfig(),
              "-pausable=" + pausable.kubeconfig(),
              "-processes=" + String.join(",", processIds),
              "-seed=" + run.seed(DifferentialIT.class),
              "-count=" + SCENARIOS,
              "-duration=" + run.duration(ENDS_WITHIN, ENDS_WITHIN).toSeconds() + "s",
              "-only=" + run.only());
      ProcessResult result = ProcessResult.of(command, folder, Map.of(), "", ENDS_WITHIN);
      System.out.print(result.out());

      assertThat(result.status()).as("see the report above; %s", result.err()).isZero();
      for (UpstreamComponent component : components) {
        assertThat(component.complaints()).isEmpty();
      }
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
              horizontal-pod-autoscaler-controller:
                horizontal-pod-autoscaler-sync-period: %s
                horizontal-pod-autoscaler-downscale-stabilization: 0s
            """
                .formatted(SCHEDULER_CONFIGURATION, GRACE_PERIOD, GRACE_PERIOD, HPA_PERIOD));
    return server(
        "subject", "--config=" + configuration, "--controllers=" + ALL_CONTROLLERS, "--scheduler");
  }

  private Served server(String name, String... flags) throws Exception {
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--manifests=" + SOURCES.resolve("fleets.yaml"));
    return Arrangement.alone("memory")
        .start(Files.createDirectory(folder.resolve(name)), all.toArray(String[]::new));
  }

  private String startManager(Served server, String controllers) throws Exception {
    return start(
        GoProgram.CONTROLLER_MANAGER,
        server,
        "--controllers=" + controllers,
        "--leader-elect=false",
        "--kube-api-qps=5000",
        "--kube-api-burst=5000",
        "--node-monitor-grace-period=" + GRACE_PERIOD,
        "--node-startup-grace-period=" + GRACE_PERIOD,
        "--horizontal-pod-autoscaler-sync-period=" + HPA_PERIOD,
        "--horizontal-pod-autoscaler-downscale-stabilization=0s",
        "--pvclaimbinder-sync-period=3s");
  }

  private String startScheduler(Served server) throws Exception {
    Path configuration =
        Files.writeString(
            Files.createTempFile(folder, "scheduler", ".yaml"),
            Files.readString(SCHEDULER_CONFIGURATION)
                + """
                clientConnection: {kubeconfig: %s, qps: 5000, burst: 5000}
                leaderElection: {leaderElect: false}
                """
                    .formatted(server.kubeconfig()));
    return start(GoProgram.SCHEDULER, server, "--config=" + configuration);
  }

  /// Returns the ID of the process.
  private String start(GoProgram program, Served server, String... flags) throws Exception {
    Path log = Files.createTempFile(folder, "component", ".txt");
    components.add(UpstreamComponent.start(program, server, log, flags));
    return Long.toString(components.getLast().process().pid());
  }
}

package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/// The procedures of `docs/operations/kubernetes-upgrades.md`.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class KubernetesUpgradeIT {
  private static final Duration WITHIN = Duration.ofMinutes(2);

  private final Path jar = JarServer.jar();

  @TempDir Path folder;

  @Test
  void threeServersGoThroughAllVersionsAndBackTwoUnderLoad() throws Exception {
    String nodes = UpgradedWorkloads.HOLLOW_NODES;
    try (UpgradedServer a = UpgradedServer.member(folder, "a", nodes, "--init");
        UpgradedServer b = UpgradedServer.member(folder, "b", nodes);
        UpgradedServer c = UpgradedServer.member(folder, "c", nodes)) {
      List<UpgradedServer> servers = List.of(a, b, c);
      a.start(jar, "--kubernetes-version=1.34");
      for (UpgradedServer server : List.of(b, c)) {
        server.joinBy(a);
        server.start(jar);
      }
      UpgradedWorkloads workloads = new UpgradedWorkloads(a);
      String generations = generations(a);
      try (AcknowledgedWrites load = new AcknowledgedWrites(servers)) {
        change(a, "upgrade", "1.35");
        assertThat(a.tryRun(jar, "kubernetes", "upgrade", "1.36", "--yes").out())
            .contains("server c still serves Kubernetes 1.34");
        restartAll(servers, "1.35");

        change(b, "upgrade", "1.36");
        restartAll(servers, "1.36");

        change(c, "upgrade", "1.37");
        restartAllAndKillTheLeader(servers);
        assertThat(a.kubectlOutput("", "get", "statefulset/db", "--output=yaml"))
            .contains("maxUnavailable: 1");
        load.assertNoneLost(a);

        change(b, "upgrade", "1.38");
        restartAll(servers, "1.38");

        change(a, "rollback", "1.37");
        restartAll(servers, "1.37");
        change(a, "rollback", "1.36");
        restartAll(servers, "1.36");
        for (UpgradedServer server : servers) {
          load.assertNoneLost(server);
        }
      }
      assertThat(generations(a)).isEqualTo(generations);
      workloads.assertNotRolled(a);
    }
  }

  private void change(UpgradedServer server, String command, String version) throws Exception {
    String output = server.run(jar, "kubernetes", command, version, "--yes");
    System.out.println(output);
    assertThat(output).contains("The cluster's version is now " + version);
  }

  private void restartAll(List<UpgradedServer> servers, String version) throws Exception {
    for (UpgradedServer server : servers) {
      server.awaitOutput("restart this server to serve it");
      server.stop();
      server.start(jar);
    }
    awaitCompletion(servers, version);
  }

  /// The leader dies while one follower serves the new version, and the other one the old.
  private void restartAllAndKillTheLeader(List<UpgradedServer> servers) throws Exception {
    List<UpgradedServer> remaining = new ArrayList<>(servers);
    UpgradedServer first = remaining.removeFirst();
    first.stop();
    first.start(jar);
    UpgradedServer leader = remaining.removeFirst();
    first.run(jar, "member", "move-leader", leader.name());
    leader.kill();
    // The other two continue, and a repeated command changes nothing.
    Polling.eventually(
        WITHIN,
        () ->
            first
                .tryRun(jar, "kubernetes", "upgrade", "1.37", "--yes")
                .out()
                .contains("is already 1.37"));
    leader.start(jar);
    remaining.getFirst().stop();
    remaining.getFirst().start(jar);
    awaitCompletion(servers, "1.37");
  }

  private static void awaitCompletion(List<UpgradedServer> servers, String version)
      throws Exception {
    for (UpgradedServer server : servers) {
      assertThat(server.kubectlOutput("", "get", "--raw", "/version"))
          .contains("\"v" + version + ".");
    }
    Polling.eventually(
        WITHIN,
        () -> {
          Map<String, Object> status =
              new Yaml()
                  .load(
                      servers.getFirst().kubectlOutput("", "get", "--raw", "/binnacle/kubernetes"));
          return Boolean.FALSE.equals(status.get("defaultsPending"));
        });
  }

  private static String generations(UpgradedServer server) throws Exception {
    return server.kubectlOutput(
        "",
        "get",
        "deployments,replicasets,statefulsets,daemonsets,pods",
        "--output=custom-columns=KIND:.kind,NAME:.metadata.name,GENERATION:.metadata.generation");
  }
}

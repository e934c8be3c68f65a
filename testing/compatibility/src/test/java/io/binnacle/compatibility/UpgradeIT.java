package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The procedures of `docs/operations/upgrades.md`, between the last release and the built jar. The
/// load is `go/clientgo/steady`.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class UpgradeIT {
  private static final int RATE = 200;
  private static final Pattern STEP =
      Pattern.compile(
          "(?m)^STEP seconds=(?<seconds>\\S+) written=(?<written>\\d+) failed=(?<failed>\\d+)"
              + " missed=(?<missed>\\d+) slowest=\\S+ (?<name>.*)$");

  private static final String OLD_VERSION = "0.6.0";

  private static Path oldJar;

  private final Path newJar = JarServer.jar();

  @TempDir Path folder;

  @BeforeAll
  static void buildLastRelease() throws Exception {
    List<String> command = List.of("sh", "testing/build-tools/release-jar");
    ProcessResult ended =
        ProcessResult.of(command, Checkout.root(), Map.of(), "", Duration.ofMinutes(30));
    assertThat(ended.status()).as(ended.err()).isZero();
    oldJar = Path.of(ended.out().strip());
  }

  @Test
  void clientsOfABalancerOfRequestsNoticeNothing() throws Exception {
    upgradeAndGoBack("http");
  }

  @Test
  void clientsOfABalancerOfConnectionsNoticeNothing() throws Exception {
    upgradeAndGoBack("tcp");
  }

  private void upgradeAndGoBack(String balancer) throws Exception {
    String flags = UpgradedWorkloads.HOLLOW_NODES;
    try (UpgradedServer a = UpgradedServer.member(folder, "a", flags);
        UpgradedServer b = UpgradedServer.member(folder, "b", flags);
        UpgradedServer c = UpgradedServer.member(folder, "c", flags)) {
      a.addFlags("--init");
      a.start(oldJar);
      for (UpgradedServer server : List.of(b, c)) {
        server.joinBy(a);
        server.start(oldJar);
      }
      UpgradedWorkloads workloads = new UpgradedWorkloads(a);
      try (Load load = new Load(balancer, a, b, c)) {
        load.restart(b, newJar);
        assertThat(b.versions(3))
            .containsEntry("a", OLD_VERSION)
            .containsEntry("c", OLD_VERSION)
            .hasEntrySatisfying("b", version -> assertThat(version).isNotEqualTo(OLD_VERSION));
        load.moveLeader(b);
        load.restart(a, newJar);
        load.restart(c, newJar);
        assertThat(c.versions(3)).doesNotContainValue(OLD_VERSION);
        workloads.assertNotRolled(c);

        // The old jar shall start from a snapshot that the new one wrote.
        c.takeSnapshot();
        load.restart(c, oldJar);
        assertThat(b.versions(3)).containsEntry("c", OLD_VERSION);
        load.restart(a, oldJar);
        load.moveLeader(a);
        load.restart(b, oldJar);
        assertThat(b.versions(3))
            .allSatisfy((_, version) -> assertThat(version).isEqualTo(OLD_VERSION));
        workloads.assertNotRolled(b);
        load.finish();
      }
    }
  }

  /// The clients and their balancer, and the steps of the procedure that concern them.
  private final class Load implements AutoCloseable {
    private final boolean balancesRequests;
    private final Background program;

    private int steps = 1;

    Load(String balancer, UpgradedServer first, UpgradedServer second, UpgradedServer third)
        throws Exception {
      balancesRequests = balancer.equals("http");
      program =
          Background.start(
              List.of(
                  GoProgram.STEADY.path().toString(),
                  "-kubeconfig=" + first.data().resolve("admin.kubeconfig"),
                  "-nodes=" + String.join(",", first.address(), second.address(), third.address()),
                  "-balancer=" + balancer,
                  "-rate=" + RATE),
              folder,
              Map.of());
      program.awaitOutput("READY");
    }

    /// Gives an order, and waits until it is carried out.
    private void order(String order) throws Exception {
      int before = program.printed().length();
      program.type(order + "\n");
      program.await(order, () -> program.printed().indexOf("DONE " + order, before) >= 0);
    }

    private void begin(String step) throws Exception {
      order("settle");
      steps++;
      order("step " + step);
    }

    void moveLeader(UpgradedServer server) throws Exception {
      begin("make " + server.name() + " the leader");
      server.run(newJar, "member", "move-leader", server.name());
    }

    void restart(UpgradedServer server, Path jar) throws Exception {
      String step =
          server.name() + (jar.equals(newJar) ? " to the new jar" : " back to the old jar");
      begin(step);
      if (balancesRequests) {
        order("drain " + server.address());
      }
      server.stop();
      server.start(jar);
      order("resume " + server.address());
    }

    void finish() throws Exception {
      order("settle");
      int status = program.awaitEnd();
      String printed = program.printed();
      printed.lines().filter(line -> !line.startsWith("DONE")).forEach(System.out::println);
      assertThat(status).as(printed).isZero();
      assertThat(printed).doesNotContain("WRONG");
      List<MatchResult> results = STEP.matcher(printed).results().toList();
      assertThat(results).hasSize(steps);
      double seconds = 0;
      int written = 0;
      for (MatchResult step : results) {
        seconds += Double.parseDouble(step.group("seconds"));
        written += Integer.parseInt(step.group("written"));
        assertThat(step.group()).contains(" failed=0 missed=0 ");
      }
      assertThat(written / seconds).as("writes a second").isGreaterThan(0.95 * RATE);
    }

    @Override
    public void close() {
      program.close();
    }
  }

  @Test
  void anOldMemberCatchesUpByTheSnapshotOfANewLeader() throws Exception {
    try (UpgradedServer a = UpgradedServer.member(folder, "a", "--init");
        UpgradedServer b = UpgradedServer.member(folder, "b", "--learner")) {
      a.start(newJar);
      b.joinBy(a);
      b.start(oldJar);
      b.stop();
      // More than a file of the log takes. Those before the second-newest snapshot are removed.
      a.kubectlOutput(largeConfigMaps("first", 10), "create", "-f", "-");
      a.takeSnapshot();
      a.kubectlOutput(largeConfigMaps("last", 1), "create", "-f", "-");
      String snapshot = a.takeSnapshot();
      // The log is purged when the next entry is applied.
      a.kubectlOutput("", "create", "configmap", "next");
      a.awaitPurgeOfFirstLogFile();
      b.start(oldJar);
      assertThat(b.snapshots()).contains(snapshot);
      assertThat(b.kubectlOutput("", "get", "configmaps", "-o", "name"))
          .contains("configmap/first-0", "configmap/first-9", "configmap/last-0");
    }
  }

  private static String largeConfigMaps(String prefix, int count) {
    StringBuilder objects = new StringBuilder();
    for (int i = 0; i < count; i++) {
      objects.append(
          """
          {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s-%d"},
           "data": {"text": "%s"}}
          """
              .formatted(prefix, i, "x".repeat(1_000_000)));
    }
    return objects.toString();
  }

  @Test
  void singleServerRollsBackWithAllWrites() throws Exception {
    try (UpgradedServer server = new UpgradedServer(folder, "single", "dev", "--store=h2")) {
      server.start(oldJar);
      server.kubectlOutput("", "create", "configmap", "by-old");
      server.stop();
      server.start(newJar);
      server.kubectlOutput(largeConfigMaps("by-new", 1), "create", "-f", "-");
      server.run(newJar, "defragment");
      server.kubectlOutput("", "create", "secret", "generic", "by-new", "--from-literal=a=b");
      server.stop();
      server.start(oldJar);
      server.kubectlOutput("", "create", "configmap", "by-old-again");
      assertThat(server.kubectlOutput("", "get", "configmaps,secrets", "-o", "name"))
          .containsSubsequence("/by-new-0", "/by-old", "/by-old-again", "secret/by-new");
    }
  }
}

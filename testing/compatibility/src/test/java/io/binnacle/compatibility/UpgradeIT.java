package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/// The procedures of `docs/operations/upgrades.md`, between the last release and the built jar. The
/// load is `go/clientgo/steady`.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class UpgradeIT {
  private static final String LAST_RELEASE = "4c0e6aa";
  private static final String OLD_VERSION = "first-release";
  private static final int RATE = 200;
  private static final Pattern STEP =
      Pattern.compile(
          "(?m)^STEP seconds=(?<seconds>\\S+) written=(?<written>\\d+) failed=(?<failed>\\d+)"
              + " missed=(?<missed>\\d+) slowest=\\S+ (?<name>.*)$");

  private static final String DEFINITION =
      """
      {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
       "metadata": {"name": "boats.example.com"},
       "spec": {"group": "example.com", "scope": "Namespaced",
         "names": {"plural": "boats", "kind": "Boat"},
         "versions": [{"name": "v1", "served": true, "storage": true,
           "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
      """;
  private static final String BOATS = "/apis/example.com/v1/namespaces/default/boats";
  private static final String BOAT =
      """
      {"apiVersion": "example.com/v1", "kind": "Boat", "metadata": {"name": "dinghy"}}
      """;

  private static Path oldJar = Path.of("");
  private static Path newJar = Path.of("");

  @TempDir Path folder;

  @BeforeAll
  static void findJars() throws Exception {
    Path root = Checkout.root();
    List<String> command = List.of("sh", "testing/build-tools/release-jar", LAST_RELEASE);
    ProcessResult built = ProcessResult.of(command, root, Map.of(), "", Duration.ofMinutes(30));
    assertThat(built.status()).as(built.err()).isZero();
    oldJar = Path.of(built.out().strip());
    newJar = JarServer.jar();
  }

  @Test
  void clientsOfABalancerOfRequestsNoticeNothing() throws Exception {
    upgradeAndGoBack("http");
  }

  @Test
  void clientsOfABalancerOfConnectionsNoticeOnlyStopsOfTheFirstRelease() throws Exception {
    upgradeAndGoBack("tcp");
  }

  private void upgradeAndGoBack(String balancer) throws Exception {
    try (UpgradedNode a = UpgradedNode.member(folder, "a", "--init");
        UpgradedNode b = UpgradedNode.member(folder, "b");
        UpgradedNode c = UpgradedNode.member(folder, "c")) {
      a.start(oldJar);
      for (UpgradedNode node : List.of(b, c)) {
        node.joinBy(a);
        node.start(oldJar);
      }
      try (Load load = new Load(balancer, a, b, c)) {
        load.restart(b, newJar);
        assertThat(versions(b))
            .containsEntry("a", OLD_VERSION)
            .containsEntry("c", OLD_VERSION)
            .hasEntrySatisfying("b", version -> assertThat(version).isNotEqualTo(OLD_VERSION));
        load.moveLeader(b);
        load.restart(a, newJar);
        load.restart(c, newJar);
        assertThat(versions(c)).hasSize(3).doesNotContainValue(OLD_VERSION);

        // The old jar shall start from a snapshot that the new one wrote.
        c.takeSnapshot();
        load.restart(c, oldJar);
        assertThat(versions(b)).containsEntry("c", OLD_VERSION);
        load.restart(a, oldJar);
        load.moveLeader(a);
        load.restart(b, oldJar);
        assertThat(versions(b)).containsExactly(Map.entry("b", OLD_VERSION));
        load.finish();
      }
    }
  }

  /// Returns the versions that `status` of the new jar knows, by member.
  private static Map<String, String> versions(UpgradedNode node) throws Exception {
    Map<String, String> versions = new LinkedHashMap<>();
    for (Object item : (List<?>) status(node).getOrDefault("members", List.of())) {
      if (item instanceof Map<?, ?> member && member.get("version") instanceof String version) {
        versions.put(String.valueOf(member.get("name")), version);
      }
    }
    return versions;
  }

  private static Map<String, Object> status(UpgradedNode node) throws Exception {
    return new Yaml().load(node.run(newJar, "status", "-o", "json"));
  }

  /// The clients and their balancer, and the steps of the procedure that concern them.
  private final class Load implements AutoCloseable {
    private final boolean balancesRequests;
    private final Background program;

    /// The steps in which the first release closes connections that carry requests.
    private final Set<String> cuttingSteps = new HashSet<>();

    private int steps = 1;

    Load(String balancer, UpgradedNode first, UpgradedNode second, UpgradedNode third)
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

    void moveLeader(UpgradedNode node) throws Exception {
      begin("make " + node.name() + " the leader");
      node.run(newJar, "member", "move-leader", node.name());
    }

    void restart(UpgradedNode node, Path jar) throws Exception {
      String step = node.name() + (jar.equals(newJar) ? " to the new jar" : " back to the old jar");
      begin(step);
      boolean isOld = node.jar().equals(oldJar);
      if (balancesRequests) {
        order("drain " + node.address());
      } else if (isOld) {
        cuttingSteps.add(step);
      }
      node.stop();
      node.start(jar);
      order("resume " + node.address());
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
        if (!cuttingSteps.contains(step.group("name"))) {
          assertThat(step.group()).contains(" failed=0 missed=0 ");
        }
      }
      assertThat(written / seconds).as("writes a second").isGreaterThan(0.95 * RATE);
    }

    @Override
    public void close() {
      program.close();
    }
  }

  /// The old member is a learner, so that the leader can restart without it.
  @Test
  void featuresWaitUntilAllMembersKnowThem() throws Exception {
    try (UpgradedNode a = UpgradedNode.member(folder, "a", "--init");
        UpgradedNode b = UpgradedNode.member(folder, "b", "--learner");
        UpgradedNode c = UpgradedNode.member(folder, "c")) {
      a.start(newJar);
      b.joinBy(a);
      b.start(oldJar);
      String refusal =
          " cannot be used until all members support it; upgrade b (first-release) first";
      succeeded(a.kubectl(DEFINITION, "create", "-f", "-"));
      assertThat(a.kubectl(BOAT, "create", "--raw", BOATS, "-f", "-").err())
          .contains("the feature custom-resources" + refusal);
      a.stop();
      assertThat(a.failedStart(newJar, "--encrypt-secrets"))
          .contains("binnacle: --encrypt-secrets: the feature encryption" + refusal);
      assertThat(a.failedStart(newJar, "--etcd-port=0"))
          .contains("binnacle: --etcd-port: the feature etcd-endpoint" + refusal);
      a.start(newJar);
      assertThat(status(a)).containsEntry("featuresInUse", List.of());

      b.stop();
      b.start(newJar);
      succeeded(a.kubectl(BOAT, "create", "--raw", BOATS, "-f", "-"));
      a.stop();
      a.start(newJar, "--encrypt-secrets");
      assertThat(status(a))
          .containsEntry("featuresInUse", List.of("custom-resources", "encryption"));

      c.joinBy(a);
      assertThat(c.failedStart(oldJar))
          .contains("this server's release does not support (custom-resources, encryption)");
    }
  }

  @Test
  void anOldMemberCatchesUpByTheSnapshotOfANewLeader() throws Exception {
    try (UpgradedNode a = UpgradedNode.member(folder, "a", "--init");
        UpgradedNode b = UpgradedNode.member(folder, "b", "--learner")) {
      a.start(newJar);
      b.joinBy(a);
      b.start(oldJar);
      b.stop();
      // More than a file of the log takes. Those before the second-newest snapshot are removed.
      succeeded(a.kubectl(largeConfigMaps("first", 10), "create", "-f", "-"));
      a.takeSnapshot();
      succeeded(a.kubectl(largeConfigMaps("last", 1), "create", "-f", "-"));
      String snapshot = a.takeSnapshot();
      b.start(oldJar);
      assertThat(b.snapshots()).contains(snapshot);
      assertThat(succeeded(b.kubectl("", "get", "configmaps", "-o", "name")))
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
  void aSingleNodeGoesBackWithAllThatWasWritten() throws Exception {
    try (UpgradedNode node = new UpgradedNode(folder, "single", "dev", "--store=h2")) {
      node.start(oldJar);
      succeeded(node.kubectl("", "create", "configmap", "by-old"));
      node.stop();
      node.start(newJar);
      succeeded(node.kubectl(largeConfigMaps("by-new", 1), "create", "-f", "-"));
      node.run(newJar, "defragment");
      succeeded(node.kubectl("", "create", "secret", "generic", "by-new", "--from-literal=a=b"));
      node.stop();
      node.start(oldJar);
      succeeded(node.kubectl("", "create", "configmap", "by-old-again"));
      assertThat(succeeded(node.kubectl("", "get", "configmaps,secrets", "-o", "name")))
          .containsSubsequence("/by-new-0", "/by-old", "/by-old-again", "secret/by-new");
    }
  }

  private static String succeeded(ProcessResult command) {
    assertThat(command.status()).as(command.err()).isZero();
    return command.out();
  }
}

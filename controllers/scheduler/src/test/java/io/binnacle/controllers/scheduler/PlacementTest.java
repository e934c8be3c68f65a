package io.binnacle.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Where pods go because of other pods.
class PlacementTest {
  private static final String ZONE = "topology.kubernetes.io/zone";

  @TempDir static Path directory;
  private static TestCluster cluster;
  private static SchedulingCluster scheduling;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "scheduler");
    scheduling = new SchedulingCluster(cluster);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void clear() {
    scheduling.clear();
  }

  private static List<String> nodesOf(String... pods) {
    Stream.of(pods).forEach(scheduling::awaitAnyNode);
    return Stream.of(pods).map(scheduling::nodeOf).toList();
  }

  @Test
  void spreadsPodsOverZones() {
    scheduling.createNode("a", ZONE + ": one", "");
    scheduling.createNode("b", ZONE + ": two", "");
    String spread =
        """
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: %s
            whenUnsatisfiable: DoNotSchedule
            labelSelector: {matchLabels: {app: web}}
        """
            .formatted(ZONE);
    for (String name : List.of("web-1", "web-2", "web-3", "web-4")) {
      scheduling.createPod(name, "100m", spread);
      scheduling.awaitAnyNode(name);
    }
    assertThat(nodesOf("web-1", "web-2", "web-3", "web-4"))
        .containsExactlyInAnyOrder("a", "a", "b", "b");

    cluster.patch(SchedulingCluster.NODES, "b", "", "spec: {unschedulable: true}");
    scheduling.createPod("web-5", "100m", spread);
    scheduling.awaitNode("web-5", "a");
    scheduling.createPod("web-6", "100m", spread);
    scheduling.awaitMessage(
        "web-6",
        "0/2 nodes are available: 1 node(s) didn't match pod topology spread constraints, 1 node(s)"
            + " were unschedulable. preemption: 0/2 nodes are"
            + " available: 1 No preemption victims found for incoming pod, 1 Preemption is not"
            + " helpful for scheduling.");
    cluster.delete(Pod.TYPE.resource(), "web-5", "gracePeriodSeconds: 0");
    scheduling.awaitNode("web-6", "a");
  }

  @Test
  void keepsPodsApart() {
    scheduling.createNode("a", "", "");
    scheduling.createNode("b", "", "");
    String apart =
        """
        affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {app: db}}
        """;
    cluster.withoutWaiting(
        () -> {
          scheduling.createPod("db-1", "100m", apart);
          scheduling.createPod("db-2", "100m", apart);
        });
    assertThat(nodesOf("db-1", "db-2")).containsExactlyInAnyOrder("a", "b");
    scheduling.createPod("db-3", "100m", apart);
    scheduling.awaitMessage(
        "db-3",
        "0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules. preemption: 0/2 nodes are available: 2 No preemption victims found for"
            + " incoming pod.");
    scheduling.createPod("db-4", "100m", "");
    scheduling.awaitMessage(
        "db-4",
        "0/2 nodes are available: 2 node(s) didn't satisfy existing pods anti-affinity rules. preemption: 0/2 nodes are available: 2 No preemption"
            + " victims found for incoming pod.");
    String free = scheduling.nodeOf("db-1");
    cluster.delete(Pod.TYPE.resource(), "db-4", "gracePeriodSeconds: 0");
    cluster.delete(Pod.TYPE.resource(), "db-1", "gracePeriodSeconds: 0");
    scheduling.awaitNode("db-3", free);
  }

  @Test
  void bringsPodsTogether() {
    scheduling.createNode("a", ZONE + ": one", "");
    scheduling.createNode("b", ZONE + ": two", "");
    scheduling.createNode("c", "", "");
    String near =
        """
        affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: %s
                labelSelector: {matchLabels: {app: %s}}
        """;
    scheduling.createPod("cache-1", "100m", near.formatted(ZONE, "cache"));
    scheduling.awaitAnyNode("cache-1");
    String first = scheduling.nodeOf("cache-1");
    assertThat(first).as("the first of them can be in any zone").isNotEqualTo("c");
    for (int i = 2; i < 5; i++) {
      scheduling.createPod("cache-" + i, "100m", near.formatted(ZONE, "cache"));
      scheduling.awaitNode("cache-" + i, first);
    }
    scheduling.createPod("client", "100m", near.formatted(ZONE, "server"));
    scheduling.awaitMessage(
        "client",
        "0/3 nodes are available: 3 node(s) didn't match pod affinity rules. preemption: 0/3 nodes are available: 3 Preemption is not helpful for"
            + " scheduling.");
    scheduling.createPod("server", "100m", "nodeSelector: {kubernetes.io/hostname: b}");
    scheduling.awaitNode("client", "b");
  }

  @Test
  void givesAPortOfANodeToOnePod() {
    scheduling.createNode("a", "", "");
    String port =
        "initContainers: [{name: side, image: none, restartPolicy: Always, ports: [{containerPort:"
            + " 80, hostPort: 80}]}]";
    scheduling.createPod("first", "100m", port);
    scheduling.awaitNode("first", "a");
    scheduling.createPod("second", "100m", port);
    scheduling.awaitMessage(
        "second",
        "0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports. preemption: 0/1 nodes are available: 1 No preemption"
            + " victims found for incoming pod.");
    cluster.remains("no node", () -> scheduling.nodeOf("second").isEmpty());
    cluster.delete(Pod.TYPE.resource(), "first", "gracePeriodSeconds: 0");
    scheduling.awaitNode("second", "a");
  }
}

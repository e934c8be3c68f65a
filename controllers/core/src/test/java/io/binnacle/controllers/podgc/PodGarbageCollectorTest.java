package io.binnacle.controllers.podgc;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static io.binnacle.controllers.cluster.TestCluster.remains;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodGarbageCollectorTest {
  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "pod-garbage-collector-controller",
                TestCluster.parse("{terminated-pod-gc-threshold: 2, orphan-quarantine: 10m}")));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void createPod(String name, String node) {
    var _ =
        cluster.create(
            Pods.RESOURCE,
            """
            metadata: {name: %s, finalizers: [example.com/kept]}
            spec: {nodeName: "%s", containers: [{name: main, image: none}]}
            """
                .formatted(name, node));
  }

  private static ObjectValue pod(String name) {
    return cluster.get(Pods.RESOURCE, name);
  }

  private static void release(String name) {
    var _ = cluster.patch(Pods.RESOURCE, name, "", "metadata: {finalizers: null}");
    eventually("the pod is gone", () -> cluster.find(Pods.RESOURCE, name).isEmpty());
  }

  @Test
  void podsOfMissingNodesFailAndAreDeleted() {
    var _ = cluster.create(Nodes.RESOURCE, "{metadata: {name: lost}}");
    createPod("orphan", "lost");
    cluster.runPod("orphan");
    remains("the node exists", () -> !ObjectMeta.isBeingDeleted(pod("orphan")));
    cluster.delete(Nodes.RESOURCE, "lost", "");
    cluster.advance(Duration.ofMinutes(8));
    assertThat(ObjectMeta.isBeingDeleted(pod("orphan"))).as("after some time only").isFalse();
    cluster.advance(Duration.ofMinutes(2));
    eventually("it is deleted", () -> ObjectMeta.isBeingDeleted(pod("orphan")));
    assertThat(Pods.phase(pod("orphan"))).isEqualTo("Failed");
    assertThat(Conditions.find(pod("orphan"), "DisruptionTarget").orElseThrow().text("message"))
        .contains("PodGC: node no longer exists");
    release("orphan");
  }

  @Test
  void podsOfNodesOutOfServiceAreDeletedWithoutTheirKubelet() {
    var _ = cluster.create(Nodes.RESOURCE, "{metadata: {name: dead}}");
    createPod("stuck", "dead");
    cluster.runPod("stuck");
    cluster.delete(Pods.RESOURCE, "stuck", "");
    remains("it waits for its kubelet", () -> Pods.phase(pod("stuck")).equals("Running"));
    var _ =
        cluster.patch(
            Nodes.RESOURCE,
            "dead",
            "",
            "spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}");
    eventually("it has failed", () -> Pods.phase(pod("stuck")).equals("Failed"));
    eventually(
        "its deletion is forced",
        () -> pod("stuck").integer("metadata", "deletionGracePeriodSeconds").orElse(1L) == 0);
    release("stuck");
  }

  @Test
  void podsWithoutNodeFailWhenTheyAreDeleted() {
    createPod("pending", "");
    cluster.delete(Pods.RESOURCE, "pending", "");
    eventually("it has failed", () -> Pods.phase(pod("pending")).equals("Failed"));
    release("pending");
  }

  @Test
  void theOldestEndedPodsAreDeleted() {
    for (String name : List.of("a", "b", "c")) {
      createPod(name, "");
      var _ = cluster.patch(Pods.RESOURCE, name, "status", "status: {phase: Succeeded}");
    }
    eventually("one is too many", () -> ObjectMeta.isBeingDeleted(pod("a")));
    remains("the others stay", () -> !ObjectMeta.isBeingDeleted(pod("b")));
    cluster.delete(Pods.RESOURCE, "b", "");
    cluster.delete(Pods.RESOURCE, "c", "");
    Stream.of("a", "b", "c").forEach(PodGarbageCollectorTest::release);
  }

  @Test
  void evictedPodsAreDeletedFirst() {
    List<ObjectValue> pods =
        Stream.of(
                "{metadata: {name: old, creationTimestamp: \"2026-01-01T00:00:00Z\"}}",
                "{metadata: {name: b, creationTimestamp: \"2026-01-02T00:00:00Z\"}}",
                "{metadata: {name: a, creationTimestamp: \"2026-01-02T00:00:00Z\"}}",
                """
                metadata: {name: evicted, creationTimestamp: "2026-01-03T00:00:00Z"}
                status: {phase: Failed, reason: Evicted}
                """)
            .map(TestCluster::parse)
            .toList();
    assertThat(EndedPods.surplus(pods, 1))
        .extracting(ObjectMeta::name)
        .containsExactly("evicted", "old", "a");
    assertThat(EndedPods.surplus(pods, 4)).isEmpty();
  }
}

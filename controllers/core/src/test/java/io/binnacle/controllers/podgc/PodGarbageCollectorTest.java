package io.binnacle.controllers.podgc;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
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
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s, finalizers: [example.com/kept]}
            spec: {nodeName: "%s", containers: [{name: main, image: none}]}
            """
            .formatted(name, node));
  }

  private static ObjectValue pod(String name) {
    return cluster.get(Pod.TYPE.resource(), name);
  }

  private static void release(String name) {
    cluster.patch(Pod.TYPE.resource(), name, "", "metadata: {finalizers: null}");
    eventually("the pod is gone", () -> cluster.find(Pod.TYPE.resource(), name).isEmpty());
  }

  @Test
  void podsOfMissingNodesFailAndAreDeleted() {
    cluster.create(Node.TYPE.resource(), "{metadata: {name: lost}}");
    createPod("orphan", "lost");
    cluster.runPod("orphan");
    cluster.remains("the node exists", () -> !AnyObject.of(pod("orphan")).isBeingDeleted());
    cluster.delete(Node.TYPE.resource(), "lost", "");
    cluster.advance(Duration.ofMinutes(8));
    assertThat(AnyObject.of(pod("orphan")).isBeingDeleted()).as("after some time only").isFalse();
    cluster.advance(Duration.ofMinutes(2));
    eventually("it is deleted", () -> AnyObject.of(pod("orphan")).isBeingDeleted());
    assertThat(Pod.of(pod("orphan")).status().phase()).isEqualTo("Failed");
    assertThat(
            Conditions.find(AnyObject.of(pod("orphan")), "DisruptionTarget")
                .map(Condition::json)
                .orElseThrow()
                .text("message"))
        .contains("PodGC: node no longer exists");
    release("orphan");
  }

  @Test
  void podsOfNodesOutOfServiceAreDeletedWithoutTheirKubelet() {
    cluster.create(Node.TYPE.resource(), "{metadata: {name: dead}}");
    createPod("stuck", "dead");
    cluster.runPod("stuck");
    cluster.delete(Pod.TYPE.resource(), "stuck", "");
    cluster.remains(
        "it waits for its kubelet", () -> Pod.of(pod("stuck")).status().phase().equals("Running"));
    cluster.patch(
        Node.TYPE.resource(),
        "dead",
        "",
        "spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}");
    eventually("it has failed", () -> Pod.of(pod("stuck")).status().phase().equals("Failed"));
    eventually(
        "its deletion is forced",
        () -> pod("stuck").integer("metadata", "deletionGracePeriodSeconds").orElse(1L) == 0);
    release("stuck");
  }

  @Test
  void podsWithoutNodeFailWhenTheyAreDeleted() {
    createPod("pending", "");
    cluster.delete(Pod.TYPE.resource(), "pending", "");
    eventually("it has failed", () -> Pod.of(pod("pending")).status().phase().equals("Failed"));
    release("pending");
  }

  @Test
  void theOldestEndedPodsAreDeleted() {
    for (String name : List.of("a", "b", "c")) {
      createPod(name, "");
      cluster.patch(Pod.TYPE.resource(), name, "status", "status: {phase: Succeeded}");
    }
    eventually("one is too many", () -> AnyObject.of(pod("a")).isBeingDeleted());
    cluster.remains("the others stay", () -> !AnyObject.of(pod("b")).isBeingDeleted());
    cluster.delete(Pod.TYPE.resource(), "b", "");
    cluster.delete(Pod.TYPE.resource(), "c", "");
    Stream.of("a", "b", "c").forEach(PodGarbageCollectorTest::release);
  }

  @Test
  void evictedPodsAreDeletedFirst() {
    List<Pod> pods =
        Stream.of(
                "{metadata: {name: old, creationTimestamp: \"2026-01-01T00:00:00Z\"}}",
                "{metadata: {name: b, creationTimestamp: \"2026-01-02T00:00:00Z\"}}",
                "{metadata: {name: a, creationTimestamp: \"2026-01-02T00:00:00Z\"}}",
                """
                metadata: {name: evicted, creationTimestamp: "2026-01-03T00:00:00Z"}
                status: {phase: Failed, reason: Evicted}
                """)
            .map(TestCluster::parse)
            .map(Pod::of)
            .toList();
    assertThat(EndedPods.surplus(pods, 1))
        .extracting(Pod::name)
        .containsExactly("evicted", "old", "a");
    assertThat(EndedPods.surplus(pods, 4)).isEmpty();
  }
}

package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.testing.Tier;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The test stands in for the kubelet, which defers a resize and completes deletions.
@Tag(Tier.FULL)
class DeferredResizesTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource NODES = Node.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, KubernetesRelease.of("1.38").defaults(), "scheduler");
    for (int priority : List.of(1, 2, 10)) {
      cluster.create(
          new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses"),
          "{metadata: {name: level-%d}, value: %d}".formatted(priority, priority));
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void addNode(String name, String spec) {
    cluster.create(
        NODES,
        "{metadata: {name: %s}, spec: {%s}, status: {allocatable: {cpu: 4, pods: 9}}}"
            .formatted(name, spec));
  }

  private static void addPod(String name, String node, int priority, int cpu) {
    cluster.create(
        PODS,
        "{metadata: {name: %s}, spec: {nodeName: %s, priorityClassName: level-%d, containers: [{name: c, image: i, resources: {requests: {cpu: %d}}}]}}"
            .formatted(name, node, priority, cpu));
  }

  /// Adds a pod that has one CPU, and waits for more.
  private static void addDeferredPod(String name, String node, int priority, int cpu) {
    addPod(name, node, priority, cpu);
    cluster.patch(
        PODS,
        name,
        "status",
        """
        status:
          conditions: [{type: PodResizePending, status: "True", reason: Deferred}]
          containerStatuses: [{name: c, allocatedResources: {cpu: 1}, resources: {requests: {cpu: 1}}}]
        """);
  }

  private static Pod pod(String name) {
    return Pod.of(cluster.get(PODS, name));
  }

  private static void awaitEvaluation(String name) {
    eventually(
        "the resize is evaluated",
        () -> Conditions.isTrue(pod(name), "SchedulerEvaluationCompleted"));
  }

  @Test
  void preemptsTheFewestPodsOfItsOwnNodeAndThenTellsTheKubelet() {
    addNode("a", "");
    addPod("a-lowest", "a", 1, 1);
    addPod("a-low", "a", 2, 1);
    addDeferredPod("a-grows", "a", 10, 3);

    eventually("a victim is deleted", () -> pod("a-lowest").isBeingDeleted());
    assertThat(Conditions.find(pod("a-grows"), "SchedulerEvaluationCompleted")).isEmpty();
    cluster.delete(PODS, "a-lowest", "gracePeriodSeconds: 0");

    awaitEvaluation("a-grows");
    assertThat(pod("a-low").isBeingDeleted()).isFalse();
    assertThat(pod("a-grows").status().nominatedNodeName()).isEmpty();
  }

  @Test
  void waitsWhileItsNodeForbidsPreemption() {
    addNode("b", "podPreemptionPolicy: {disableResizePreemption: [example.com/autoscaler]}");
    addPod("b-low", "b", 1, 2);
    addDeferredPod("b-grows", "b", 10, 3);
    eventually(
        "the reason is reported",
        () ->
            cluster
                .list(GroupVersionResource.core("events"))
                .toString()
                .contains("0/1 nodes are available: 1 node had resize preemption disabled."));
    assertThat(pod("b-low").isBeingDeleted()).isFalse();

    cluster.patch(NODES, "b", "", "spec: {podPreemptionPolicy: null}");

    eventually("the victim is deleted", () -> pod("b-low").isBeingDeleted());
  }

  @Test
  void theDeferredGrowthOfOtherPodsTakesNoRoom() {
    addNode("c", "");
    addDeferredPod("c-low", "c", 1, 3);
    addDeferredPod("c-grows", "c", 10, 3);

    awaitEvaluation("c-grows");
    assertThat(pod("c-low").isBeingDeleted()).isFalse();
  }
}

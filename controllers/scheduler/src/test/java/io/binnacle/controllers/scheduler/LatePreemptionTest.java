package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.testing.Tier;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Preemption on Kubernetes 1.38 while something else is under way.
@Tag(Tier.FULL)
class LatePreemptionTest {
  @TempDir static Path directory;
  private static TestCluster cluster;
  private static SchedulingCluster scheduling;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, KubernetesRelease.of("1.38").defaults(), "scheduler");
    scheduling = new SchedulingCluster(cluster);
    cluster.create(
        new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses"),
        "{metadata: {name: high}, value: 1000}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void clear() {
    scheduling.clear();
  }

  @Test
  void aVictimThatWaitsForItsVolumeIsDeleted() {
    cluster.create(
        new GroupVersionResource("storage.k8s.io", "v1", "storageclasses"),
        "{metadata: {name: slow}, provisioner: example.com/slow, volumeBindingMode: WaitForFirstConsumer}");
    cluster.create(
        GroupVersionResource.core("persistentvolumeclaims"),
        "{metadata: {name: data}, spec: {storageClassName: slow, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
    scheduling.createNode("a", "", "");
    scheduling.createPod(
        "victim", "1500m", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]");
    eventually(
        "the pod has been promised the node", () -> scheduling.nominatedNode("victim").equals("a"));

    scheduling.createPod("high", "1", "priorityClassName: high");

    scheduling.awaitNode("high", "a");
    assertThat(cluster.list(Pod.TYPE.resource()))
        .map(pod -> Pod.of(pod).name())
        .containsExactly("high");
  }

  @Test
  void aPodPreemptsElsewhereWhenItsNominatedNodeShrinks() {
    for (String node : List.of("a", "b")) {
      scheduling.createNode(node, "", "");
      scheduling.createPod("low-" + node, "1500m", "nodeName: " + node);
    }
    scheduling.createPod("high", "1", "priorityClassName: high");
    eventually("the pod has a nominated node", () -> !scheduling.nominatedNode("high").isEmpty());
    String first = scheduling.nominatedNode("high");

    cluster.patch(SchedulingCluster.NODES, first, "status", "status: {allocatable: {cpu: 500m}}");

    String other = first.equals("a") ? "b" : "a";
    eventually("it has the other node", () -> scheduling.nominatedNode("high").equals(other));
    cluster.delete(Pod.TYPE.resource(), "low-" + other, "gracePeriodSeconds: 0");
    scheduling.awaitNode("high", other);
  }
}

package io.binnacle.controllers.hollownode;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeRetirementTest {
  private static final GroupVersionResource EVENTS = GroupVersionResource.core("events");
  @TempDir private Path directory;

  private static void createNode(TestCluster cluster, String name, String manager, String runtime) {
    String yaml =
        """
        apiVersion: v1
        kind: Node
        metadata: {name: %s, labels: {kubernetes.io/os: linux}}
        status: {nodeInfo: {kubeletVersion: v1.36.3, containerRuntimeVersion: '%s'}}
        """
            .formatted(name, runtime);
    byte[] node = JsonWriter.write(TestCluster.parse(yaml));
    cluster.handle(
        RawRequest.loopback(
            "POST",
            "/api/v1/nodes",
            Query.parse("fieldManager=" + manager),
            "application/json",
            () -> node));
    eventually(name + " exists", () -> cluster.find(Node.TYPE.resource(), name).isPresent());
  }

  private static void createPod(TestCluster cluster, String name) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s}
            spec:
              nodeName: hollow-0
              tolerations: [{operator: Exists}]
              containers: [{name: main, image: nginx}]
            """
            .formatted(name));
  }

  private static void awaitEvent(TestCluster cluster, String object, String reason) {
    eventually(
        object + " has the Event " + reason,
        () ->
            cluster.list(EVENTS).stream()
                .filter(event -> event.hasTextAt(object, "involvedObject", "name"))
                .anyMatch(event -> event.hasTextAt(reason, "reason")));
  }

  @Test
  void simulationsStepAsideWhenAKubeletRegisters() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(
            directory,
            Map.of("hollow-nodes", TestCluster.parse("{count: 1, yield-to-real-nodes: true}")))) {
      createNode(cluster, "copied", "kubectl-create", "containerd://2.1.0");
      createNode(cluster, "fake", "kubelet", "");
      createPod(cluster, "old");
      eventually(
          "the pod is ready", () -> Pods.isReady(Pod.of(cluster.get(Pod.TYPE.resource(), "old"))));
      assertThat(Taint.of(cluster.get(Node.TYPE.resource(), "hollow-0"))).isEmpty();
      ObjectValue running = Pod.of(cluster.get(Pod.TYPE.resource(), "old")).status().json();

      createNode(cluster, "real", "kubelet", "containerd://2.1.0");

      eventually("the pod is gone", () -> cluster.find(Pod.TYPE.resource(), "old").isEmpty());
      eventually(
          "the node has no room",
          () ->
              cluster
                  .get(Node.TYPE.resource(), "hollow-0")
                  .hasTextAt("0", "status", "allocatable", "pods"));
      ObjectValue node = cluster.get(Node.TYPE.resource(), "hollow-0");
      assertThat(Taint.of(node))
          .containsExactly(
              new Taint("binnacle.io/real-nodes-joined", "", "NoSchedule"),
              new Taint("binnacle.io/real-nodes-joined", "", "NoExecute"));
      assertThat(AnyObject.of(node).labels().json().has("kubernetes.io/os")).isFalse();
      awaitEvent(cluster, "hollow-0", "HollowNodeRetired");

      createPod(cluster, "new");
      awaitEvent(cluster, "new", "HollowNodeRetired");
      assertThat(Pod.of(cluster.get(Pod.TYPE.resource(), "new")).status().phase())
          .isEqualTo("Pending");

      // As after a restart, only the node is reconciled: the pod looks settled.
      cluster
          .client()
          .update(
              Pod.TYPE.resource(),
              "status",
              cluster.get(Pod.TYPE.resource(), "new").with("status", running));
      cluster.patch(Node.TYPE.resource(), "hollow-0", "", "metadata: {labels: {a: b}}");
      eventually("it is gone too", () -> cluster.find(Pod.TYPE.resource(), "new").isEmpty());

      cluster.delete(Node.TYPE.resource(), "hollow-0", "");
      cluster.remains(
          "the node stays deleted", () -> cluster.find(Node.TYPE.resource(), "hollow-0").isEmpty());
    }
  }

  @Test
  void anIngressGetsNoSimulatedAddressWhileThereIsARealNode() throws Exception {
    GroupVersionResource ingresses =
        new GroupVersionResource("networking.k8s.io", "v1", "ingresses");
    try (TestCluster cluster = TestCluster.start(directory, "hollow-ingress-controller")) {
      createNode(cluster, "real", "kubelet", "containerd://2.1.0");
      cluster.create(
          ingresses,
          "{metadata: {name: web}, spec: {defaultBackend: {service: {name: a, port: {name: b}}}}}");
      TestCluster.Call<Boolean> waits =
          () -> cluster.get(ingresses, "web").items("status", "loadBalancer", "ingress").isEmpty();
      cluster.remains("it has no address", waits);

      cluster.delete(Node.TYPE.resource(), "real", "");

      eventually("it has an address", () -> !TestCluster.call(waits));
    }
  }
}

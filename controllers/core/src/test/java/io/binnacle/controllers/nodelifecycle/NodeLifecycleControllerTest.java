package io.binnacle.controllers.nodelifecycle;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.Timestamps;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLifecycleControllerTest {
  private static final GroupVersionResource LEASES =
      new GroupVersionResource("coordination.k8s.io", "v1", "leases");

  /// Longer than the grace periods of new nodes and of others.
  private static final Duration SILENCE = Duration.ofSeconds(80);

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "node-lifecycle-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource : List.of(Pod.TYPE.resource(), Node.TYPE.resource())) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0"));
    }
  }

  /// Creates a node as a kubelet does.
  private static void register(String name) {
    cluster.create(
        Node.TYPE.resource(),
        """
            metadata:
              name: %s
              labels: {kubernetes.io/os: linux, kubernetes.io/arch: arm64}
            """
            .formatted(name));
    post(name, "True");
  }

  private static void post(String name, String ready) {
    cluster.patch(
        Node.TYPE.resource(),
        name,
        "status",
        """
            status:
              conditions:
              - {type: Ready, status: "%s", reason: KubeletReady, lastHeartbeatTime: "%s"}
              - {type: DiskPressure, status: "False", reason: KubeletHasNoDiskPressure}
            """
            .formatted(ready, Timestamps.seconds(cluster.now())));
  }

  /// Renews the Lease of a node, as a kubelet does every ten seconds.
  private static void renew(String name) {
    ObjectKey key = new ObjectKey("kube-node-lease", name);
    ObjectValue spec =
        TestCluster.parse(
            "{spec: {renewTime: \"%s\"}}".formatted(Timestamps.micros(cluster.now())));
    TestCluster.call(
        () ->
            cluster.client().fetch(LEASES, key, "").isPresent()
                ? cluster.client().patch(LEASES, key, "", Patch.merge(spec))
                : cluster
                    .client()
                    .create(
                        LEASES,
                        key.namespace(),
                        spec.with("metadata", ObjectValue.of("name", Value.of(name)))));
  }

  /// Lets time pass, during which the kubelets of some nodes renew their Leases.
  private static void pass(Duration duration, String... liveNodes) {
    for (int second = 0; second < duration.toSeconds(); second += 10) {
      List.of(liveNodes).forEach(NodeLifecycleControllerTest::renew);
      cluster.advance(Duration.ofSeconds(10));
    }
  }

  private static List<String> taints(String node) {
    return Taint.of(cluster.get(Node.TYPE.resource(), node)).stream()
        .map(taint -> taint.key().replace("node.kubernetes.io/", "") + ":" + taint.effect())
        .sorted()
        .toList();
  }

  private static String condition(String node, String type, String field) {
    return Conditions.find(AnyObject.of(cluster.get(Node.TYPE.resource(), node)), type)
        .map(Condition::json)
        .flatMap(found -> found.text(field))
        .orElse("");
  }

  private static List<String> events(String name) {
    return cluster.list(GroupVersionResource.core("events")).stream()
        .filter(event -> event.text("involvedObject", "name").equals(Optional.of(name)))
        .map(event -> event.text("message").orElse(""))
        .toList();
  }

  @Test
  void aSilentNodeIsTaintedAndItsPodsAreNotReady() {
    register("live");
    register("dead");
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: web}
            spec: {nodeName: dead, containers: [{name: main, image: none}]}
            """);
    cluster.runPod("web");
    renew("dead");
    pass(SILENCE, "live");
    assertThat(taints("dead")).containsExactly("unreachable:NoExecute", "unreachable:NoSchedule");
    assertThat(condition("dead", "Ready", "status")).isEqualTo("Unknown");
    assertThat(condition("dead", "Ready", "reason")).isEqualTo("NodeStatusUnknown");
    assertThat(condition("dead", "Ready", "message"))
        .isEqualTo("Kubelet stopped posting node status.");
    assertThat(condition("dead", "DiskPressure", "status")).isEqualTo("Unknown");
    assertThat(condition("dead", "PIDPressure", "reason")).isEqualTo("NodeStatusNeverUpdated");
    assertThat(taints("live")).isEmpty();
    eventually(
        "its pod is not ready",
        () -> !Pods.isReady(Pod.of(cluster.get(Pod.TYPE.resource(), "web"))));
    eventually(
        "Events say so",
        () ->
            events("dead").contains("Node dead status is now: NodeNotReady")
                && events("web").contains("Node is not ready"));

    post("dead", "True");
    pass(Duration.ofSeconds(10), "live", "dead");
    assertThat(taints("dead")).as("when it answers again").isEmpty();
  }

  @Test
  void findsEachRenewalOnceAndAlsoBetweenPolls() throws Exception {
    TypedClient client = new TypedClient(cluster.client());
    NodeLeasePoller leases = new NodeLeasePoller(cluster.client(), /* isVerified= */ true);
    renew("lagging");
    assertThat(leases.pollRenewed()).contains("lagging");
    assertThat(leases.pollRenewed()).isEmpty();
    assertThat(leases.hasUnseenRenewal("lagging", client)).isFalse();
    assertThat(leases.hasUnseenRenewal("without-lease", client)).isFalse();

    pass(Duration.ofSeconds(20), "lagging");

    assertThat(leases.hasUnseenRenewal("lagging", client)).isTrue();
    assertThat(
            new NodeLeasePoller(cluster.client(), /* isVerified= */ false)
                .hasUnseenRenewal("lagging", client))
        .isFalse();
    assertThat(leases.pollRenewed()).containsExactly("lagging");
  }

  @Test
  void noPodIsEvictedWhenAllNodesAreSilent() {
    register("only");
    pass(SILENCE);
    assertThat(taints("only")).containsExactly("unreachable:NoSchedule");
    pass(SILENCE);
    assertThat(taints("only")).as("without eviction").containsExactly("unreachable:NoSchedule");
  }

  @Test
  void aNodeWithoutStatusBecomesUnknown() {
    cluster.create(Node.TYPE.resource(), "{metadata: {name: never}}");
    pass(SILENCE);
    assertThat(condition("never", "Ready", "reason")).isEqualTo("NodeStatusNeverUpdated");
    assertThat(condition("never", "MemoryPressure", "message"))
        .isEqualTo("Kubelet never posted node status.");
  }

  @Test
  void aNodeThatIsCreatedAgainHasANewGracePeriod() {
    String node =
        """
        metadata: {name: again}
        status: {conditions: [{type: Ready, status: "True"}]}
        """;
    cluster.create(Node.TYPE.resource(), node);
    pass(SILENCE);
    assertThat(condition("again", "Ready", "status")).isEqualTo("Unknown");

    cluster.withoutWaiting(
        () -> {
          cluster.delete(Node.TYPE.resource(), "again", "");
          cluster.create(Node.TYPE.resource(), node);
        });
    pass(Duration.ofSeconds(10));
    assertThat(condition("again", "Ready", "status")).isEqualTo("True");
  }

  @Test
  void taintsAndLabelsFollowTheNode() {
    register("node");
    eventually(
        "the old labels are added",
        () ->
            AnyObject.of(cluster.get(Node.TYPE.resource(), "node"))
                .labels()
                .json()
                .text("beta.kubernetes.io/arch")
                .equals(Optional.of("arm64")));
    eventually(
        "the node is announced",
        () -> events("node").contains("Node node event: Registered Node node in Controller"));
    cluster.patch(Node.TYPE.resource(), "node", "", "spec: {unschedulable: true}");
    eventually(
        "a cordoned node is tainted",
        () -> taints("node").equals(List.of("unschedulable:NoSchedule")));
    cluster.patch(Node.TYPE.resource(), "node", "", "spec: {unschedulable: null}");
    eventually("until it is uncordoned", () -> taints("node").isEmpty());
    cluster.delete(Node.TYPE.resource(), "node", "");
    eventually(
        "its end is recorded",
        () -> events("node").contains("Node node event: Removing Node node from Controller"));
  }

  @Test
  void aNewLeaderRegistersOldNodesAgain() {
    register("old");
    pass(SILENCE, "old");

    cluster.assertResyncWritesNothing();

    eventually(
        "each leader has recorded an Event",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                    .filter(event -> event.hasTextAt("old", "involvedObject", "name"))
                    .filter(event -> event.hasTextAt("RegisteredNode", "reason"))
                    .mapToLong(event -> event.integer("count").orElseThrow())
                    .sum()
                == 2);
  }
}

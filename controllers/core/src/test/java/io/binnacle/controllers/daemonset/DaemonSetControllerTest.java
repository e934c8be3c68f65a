package io.binnacle.controllers.daemonset;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonSetControllerTest {
  private static final GroupVersionResource REVISIONS = ControllerRevision.TYPE.resource();
  private static final GroupVersionResource NODES = Node.TYPE.resource();
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource DAEMON_SETS = DaemonSet.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "daemonset-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void createNodes() {
    List.of("one", "two", "three").forEach(DaemonSetControllerTest::createNode);
  }

  private static void createNode(String name) {
    cluster.create(NODES, "metadata: {name: %s, labels: {name: %s}}".formatted(name, name));
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource : List.of(DAEMON_SETS, REVISIONS, NODES, PODS)) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0"));
    }
    eventually("no pods are left", () -> pods().isEmpty());
  }

  private static void create(String strategy) {
    cluster.create(
        DAEMON_SETS,
        """
            metadata: {name: agent}
            spec:
              selector: {matchLabels: {app: agent}}
              updateStrategy: %s
              template:
                metadata: {labels: {app: agent}}
                spec: {containers: [{name: main, image: old}]}
            """
            .formatted(strategy));
  }

  private static List<ObjectValue> pods() {
    return cluster.list(PODS);
  }

  private static List<String> nodesWithPods() {
    return pods().stream().map(Pod::of).map(DaemonPod::nodeOf).sorted().toList();
  }

  private static long podsWithImage(String image) {
    return pods().stream().filter(pod -> imageOf(pod).equals(image)).count();
  }

  private static int status(String field) {
    return cluster.get(DAEMON_SETS, "agent").integer("status", field).orElse(0L).intValue();
  }

  private static void runAll() {
    pods().stream()
        .filter(pod -> !Pods.isReady(Pod.of(pod)))
        .forEach(pod -> cluster.runPod(Pod.of(pod).name()));
  }

  private static void touch() {
    cluster.patch(DAEMON_SETS, "agent", "", "metadata: {labels: {touched: 'yes'}}");
  }

  private static void changeImage() {
    cluster.patch(
        DAEMON_SETS,
        "agent",
        "",
        "spec: {template: {spec: {containers: [{name: main, image: new}]}}}");
  }

  @Test
  void keepsAPodOnEachNode() {
    create("{}");
    eventually("each node has one", () -> nodesWithPods().equals(List.of("one", "three", "two")));
    ObjectValue pod = pods().getFirst();
    assertThat(Pod.of(pod).name()).matches("agent-[a-z0-9]{5}");
    assertThat(Pod.of(pod).controllerRef().orElseThrow())
        .extracting(OwnerReference::apiVersion, OwnerReference::kind)
        .containsExactly("apps/v1", "DaemonSet");
    assertThat(pod.items("spec", "tolerations").toString())
        .contains("node.kubernetes.io/unschedulable");
    String hash = Pod.of(pod).label(DaemonPod.HASH).orElseThrow();
    assertThat(cluster.get(REVISIONS, "agent-" + hash).integer("revision")).contains(1L);
    eventually("the status counts them", () -> status("currentNumberScheduled") == 3);
    assertThat(status("numberUnavailable")).isEqualTo(3);
    runAll();
    eventually("all are available", () -> status("numberAvailable") == 3);
    assertThat(status("numberReady")).isEqualTo(3);
    assertThat(status("updatedNumberScheduled")).isEqualTo(3);

    createNode("four");
    eventually("a new node gets one", () -> nodesWithPods().contains("four"));
    eventually("the status counts it", () -> status("desiredNumberScheduled") == 4);
    cluster.delete(NODES, "four", "");
    assertThat(status("desiredNumberScheduled")).as("until the next change").isEqualTo(4);
    touch();
    eventually("the pod for a lost node is deleted", () -> !nodesWithPods().contains("four"));
    eventually("the status counts less", () -> status("desiredNumberScheduled") == 3);
    cluster.remains("three pods", () -> pods().size() == 3);
  }

  @Test
  void followsTaintsAndSelectors() {
    create("{}");
    eventually("each node has one", () -> pods().size() == 3);
    cluster.patch(NODES, "one", "", "spec: {taints: [{key: a, effect: NoSchedule}]}");
    assertThat(status("numberMisscheduled")).as("until the next change").isZero();
    touch();
    eventually("one pod is misplaced", () -> status("numberMisscheduled") == 1);
    assertThat(pods()).hasSize(3);
    cluster.patch(NODES, "one", "", "spec: {taints: [{key: a, effect: NoExecute}]}");
    eventually("it is deleted", () -> nodesWithPods().equals(List.of("three", "two")));
    cluster.patch(
        DAEMON_SETS, "agent", "", "spec: {template: {spec: {nodeSelector: {name: two}}}}");
    eventually("one node is selected", () -> nodesWithPods().equals(List.of("two")));
    eventually("the status knows", () -> status("desiredNumberScheduled") == 1);
  }

  @Test
  void replacesPodsOneByOne() {
    create("{type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}");
    eventually("each node has one", () -> pods().size() == 3);
    runAll();
    eventually("all are available", () -> status("numberAvailable") == 3);
    changeImage();
    for (int updated = 1; updated <= 3; updated++) {
      int expected = updated;
      eventually("the next one is replaced", () -> podsWithImage("new") == expected);
      cluster.remains(
          "the others wait", () -> podsWithImage("new") == expected && pods().size() == 3);
      runAll();
    }
    eventually("all are updated", () -> status("updatedNumberScheduled") == 3);
    assertThat(cluster.list(REVISIONS)).hasSize(2);
  }

  @Test
  void createsNewPodsAlongsideOldOnes() {
    create("{type: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}");
    eventually("each node has one", () -> pods().size() == 3);
    runAll();
    eventually("all are available", () -> status("numberAvailable") == 3);
    changeImage();
    eventually("two nodes have two", () -> podsWithImage("new") == 2 && pods().size() == 5);
    cluster.remains("no old one is deleted", () -> podsWithImage("old") == 3);
    runAll();
    eventually("the last one follows", () -> podsWithImage("new") == 3);
    runAll();
    eventually("the old ones are gone", () -> pods().size() == 3 && podsWithImage("new") == 3);
  }

  @Test
  void replacesOnlyDeletedAndEndedPods() {
    create("{type: OnDelete}");
    eventually("each node has one", () -> pods().size() == 3);
    changeImage();
    cluster.remains("no pod is replaced", () -> podsWithImage("old") == 3);
    cluster.delete(PODS, Pod.of(pods().getFirst()).name(), "gracePeriodSeconds: 0");
    eventually("a deleted one is", () -> podsWithImage("new") == 1 && pods().size() == 3);
    String old =
        pods().stream()
            .filter(pod -> imageOf(pod).equals("old"))
            .map(AnyObject::of)
            .map(AnyObject::name)
            .findFirst()
            .orElseThrow();
    cluster.patch(PODS, old, "status", "status: {phase: Failed}");
    eventually("a failed one too", () -> podsWithImage("new") == 2 && pods().size() == 3);
  }

  @Test
  void labelsARestoredRevisionAndMergesItWithItsTwin() throws Exception {
    create("{}");
    List<String> names = pods().stream().map(pod -> Pod.of(pod).name()).toList();
    ObjectValue restored =
        TestCluster.parse("{metadata: {name: restored, labels: {app: agent}}, revision: 5}")
            .with("data", cluster.list(REVISIONS).getFirst().at("data").orElseThrow());

    cluster.client().create(REVISIONS, "default", restored);

    assertThat(cluster.list(REVISIONS))
        .map(revision -> AnyObject.of(revision).label(DaemonPod.HASH))
        .containsExactly(Optional.of("restored"));
    assertThat(pods()).map(pod -> Pod.of(pod).name()).hasSize(3).isEqualTo(names);
    assertThat(pods())
        .map(pod -> Pod.of(pod).label(DaemonPod.HASH))
        .containsOnly(Optional.of("restored"));
  }

  private static String imageOf(ObjectValue pod) {
    return pod.objects("spec", "containers").getFirst().text("image").orElse("");
  }
}

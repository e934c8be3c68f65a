package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.ResyncMayWrite;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchedulerControllerTest {
  private static final GroupVersionResource PRIORITY_CLASSES =
      new GroupVersionResource("scheduling.k8s.io", "v1", "priorityclasses");
  private static final GroupVersionResource BUDGETS =
      new GroupVersionResource("policy", "v1", "poddisruptionbudgets");
  private static final String NO_CPU =
      "0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1"
          + " nodes are available: 1 No preemption victims found for incoming pod.";

  @TempDir static Path directory;
  private static TestCluster cluster;
  private static SchedulingCluster scheduling;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "scheduler");
    scheduling = new SchedulingCluster(cluster);
    cluster.create(PRIORITY_CLASSES, "{metadata: {name: high}, value: 1000}");
    cluster.create(
        PRIORITY_CLASSES, "{metadata: {name: polite}, value: 1000, preemptionPolicy: Never}");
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
  void assignsPodsToNodesWithRoom() {
    scheduling.createNode("a", "", "");
    scheduling.createPod("first", "1500m", "");
    scheduling.awaitNode("first", "a");
    scheduling.awaitEvent("first", "Scheduled", "Successfully assigned default/first to a");
    ObjectValue scheduled = scheduling.event("first", "Scheduled");
    assertThat(scheduled.text("action")).contains("Binding");
    assertThat(scheduled.text("eventTime")).isPresent();
    assertThat(scheduled.text("source", "component")).isEmpty();
    assertThat(Conditions.isTrue(Pod.of(scheduling.pod("first")), "PodScheduled")).isTrue();

    scheduling.createPod("second", "1", "");
    scheduling.awaitMessage("second", NO_CPU);
    scheduling.awaitEvent("second", "FailedScheduling", NO_CPU);
    assertThat(scheduling.event("second", "FailedScheduling").text("action"))
        .contains("Scheduling");
    String version = version("second");
    cluster.runPod("first");
    cluster.remains("nothing is written", () -> version("second").equals(version));

    cluster.delete(Pod.TYPE.resource(), "first", "gracePeriodSeconds: 0");
    scheduling.awaitNode("second", "a");
  }

  private static String version(String pod) {
    return scheduling.pod(pod).text("metadata", "resourceVersion").orElseThrow();
  }

  @Test
  void waitsForTheFirstNode() {
    scheduling.createPod("early", "1", "");
    scheduling.awaitMessage("early", "no nodes available to schedule pods");
    scheduling.createNode("late", "", "");
    scheduling.awaitNode("early", "late");
  }

  @Test
  void dropsTheReportOfAnAttemptThatALaterOneHasOvertaken() throws Exception {
    scheduling.createPod("early", "1", "");
    PodInfo pending = PodInfo.of(Pod.of(scheduling.pod("early")));
    scheduling.createNode("late", "", "");
    scheduling.awaitNode("early", "late");

    new PodStatusWriter(Clock.systemUTC())
        .markUnscheduled(
            pending,
            "Unschedulable",
            "outdated",
            "",
            () -> false,
            new TypedClient(cluster.client()));

    assertThat(Conditions.isTrue(Pod.of(scheduling.pod("early")), "PodScheduled")).isTrue();
  }

  @Test
  void reportsAFailureAboutAPodThatHasChangedMeanwhile() throws Exception {
    scheduling.createPod("other", "1", "schedulerName: another");
    PodInfo before = PodInfo.of(Pod.of(scheduling.pod("other")));
    cluster.patch(Pod.TYPE.resource(), "other", "", "metadata: {labels: {changed: a}}");

    new PodStatusWriter(Clock.systemUTC())
        .markUnscheduled(
            before, "Unschedulable", "no room", "", () -> false, new TypedClient(cluster.client()));

    scheduling.awaitMessage("other", "no room");
  }

  @Test
  void aLateReportClearsOnlyTheNominatedNodeThatItsAttemptSaw() throws Exception {
    scheduling.createPod("other", "1", "schedulerName: another");
    PodInfo before = PodInfo.of(Pod.of(scheduling.pod("other")));
    PodStatusWriter writer = new PodStatusWriter(Clock.systemUTC());
    TypedClient client = new TypedClient(cluster.client());
    writer.nominate(before, "chosen", client);

    writer.markUnscheduled(before, "Unschedulable", "no claim", "", () -> true, client);
    assertThat(scheduling.pod("other").text("status", "nominatedNodeName")).contains("chosen");
    scheduling.awaitMessage("other", "no claim");

    writer.markUnscheduled(
        before.withNominatedNode("chosen"), "Unschedulable", "no room", "", () -> false, client);
    assertThat(scheduling.pod("other").text("status", "nominatedNodeName")).isEmpty();
  }

  @Test
  void honoursLabelsTaintsAndCordons() {
    scheduling.createNode("plain", "", "");
    scheduling.createNode(
        "tainted", "disk: ssd", "taints: [{key: only, value: db, effect: NoSchedule}]");
    scheduling.createNode("cordoned", "disk: ssd", "unschedulable: true");
    scheduling.createPod("picky", "1", "nodeSelector: {disk: ssd}");
    scheduling.awaitMessage(
        "picky",
        "0/3 nodes are available: 1 node(s) didn't match Pod's node affinity/selector, 1 node(s)"
            + " had untolerated taint(s), 1 node(s) were unschedulable. preemption: 0/3 nodes are available: 3 Preemption is not helpful for"
            + " scheduling.");
    scheduling.createPod(
        "tolerant",
        "1",
        """
        nodeSelector: {disk: ssd}
          tolerations: [{key: only, operator: Exists}]
        """);
    scheduling.awaitNode("tolerant", "tainted");

    cluster.patch(
        SchedulingCluster.NODES, "cordoned", "", "spec: {unschedulable: false, taints: null}");
    scheduling.awaitNode("picky", "cordoned");
  }

  @Test
  void leavesPodsOfOtherSchedulersAlone() {
    scheduling.createNode("a", "", "");
    scheduling.createPod("foreign", "100m", "schedulerName: other");
    scheduling.createPod("gated", "100m", "schedulingGates: [{name: example.com/wait}]");
    scheduling.createPod("own", "100m", "");
    scheduling.awaitNode("own", "a");
    cluster.remains(
        "no node",
        () -> scheduling.nodeOf("foreign").isEmpty() && scheduling.nodeOf("gated").isEmpty());

    cluster.patch(Pod.TYPE.resource(), "gated", "", "spec: {schedulingGates: []}");
    scheduling.awaitNode("gated", "a");
  }

  @Test
  void neverPromisesMoreThanNodesHave() {
    scheduling.createNode("a", "", "");
    scheduling.createNode("b", "", "");
    cluster.withoutWaiting(
        () -> {
          for (int i = 0; i < 6; i++) {
            scheduling.createPod("pod-" + i, "900m", "");
          }
        });
    eventually("two pods fit on each node", () -> assigned() >= 4);
    cluster.remains("four pods have nodes", () -> assigned() == 4);
  }

  private static long assigned() {
    return cluster.list(Pod.TYPE.resource()).stream()
        .filter(pod -> !Pod.of(pod).spec().nodeName().isEmpty())
        .count();
  }

  @Test
  void makesRoomForImportantPods() {
    scheduling.createNode("a", "", "");
    scheduling.createPod("low", "1500m", "");
    scheduling.awaitNode("low", "a");
    scheduling.createPod("polite", "1", "priorityClassName: polite");
    scheduling.awaitMessage(
        "polite",
        "0/1 nodes are available: 1 Insufficient cpu. preemption: not"
            + " eligible due to preemptionPolicy=Never.");
    cluster.delete(Pod.TYPE.resource(), "polite", "gracePeriodSeconds: 0");

    scheduling.createPod("high", "1", "priorityClassName: high");
    eventually(
        "the less important pod must leave",
        () -> AnyObject.of(scheduling.pod("low")).isBeingDeleted());
    assertThat(Conditions.find(Pod.of(scheduling.pod("low")), "DisruptionTarget"))
        .hasValueSatisfying(
            condition -> {
              assertThat(condition.reason()).isEqualTo("PreemptionByScheduler");
              assertThat(condition.message())
                  .isEqualTo("default-scheduler: preempting to accommodate a higher priority pod");
            });
    ObjectValue high = scheduling.pod("high");
    assertThat(high.text("status", "nominatedNodeName")).contains("a");
    scheduling.awaitEvent(
        "low", "Preempted", "Preempted by pod " + AnyObject.of(high).uid() + " on node a");
    ObjectValue preempted = scheduling.event("low", "Preempted");
    assertThat(preempted.text("action")).contains("Preempting");
    assertThat(preempted.text("related", "uid")).contains(AnyObject.of(high).uid());
    scheduling.createPod("late", "1500m", "");
    scheduling.awaitMessage("late", NO_CPU);

    cluster.delete(Pod.TYPE.resource(), "low", "gracePeriodSeconds: 0");
    scheduling.awaitNode("high", "a");
    cluster.remains("the room is not given away", () -> scheduling.nodeOf("late").isEmpty());
  }

  @Test
  void givesTheRoomOfANominatedPodToOthersWhenItIsDeleted() {
    scheduling.createNode("a", "", "");
    scheduling.createPod("low", "1500m", "");
    scheduling.awaitNode("low", "a");
    scheduling.createPod("high", "1500m", "priorityClassName: high");
    eventually(
        "the less important pod must leave",
        () -> AnyObject.of(scheduling.pod("low")).isBeingDeleted());
    scheduling.createPod("small", "400m", "");
    scheduling.awaitMessage("small", NO_CPU);
    cluster.delete(Pod.TYPE.resource(), "high", "gracePeriodSeconds: 0");
    scheduling.awaitNode("small", "a");
  }

  @Test
  void givesTheRoomOfANominatedPodToOthersWhenItsNominationMoves() {
    scheduling.createNode("a", "", "");
    scheduling.createPod("high", "1500m", "priorityClassName: polite\n  nodeSelector: {disk: ssd}");
    cluster.patch(Pod.TYPE.resource(), "high", "status", "status: {nominatedNodeName: a}");
    scheduling.createPod("small", "1", "");
    scheduling.awaitMessage("small", NO_CPU);
    cluster.patch(Pod.TYPE.resource(), "high", "status", "status: {nominatedNodeName: b}");
    scheduling.awaitNode("small", "a");
  }

  @Test
  void forgetsPodsThatAreBeingDeleted() {
    scheduling.createPod("leaving", "1", "");
    scheduling.awaitMessage("leaving", "no nodes available to schedule pods");
    cluster.patch(Pod.TYPE.resource(), "leaving", "", "metadata: {finalizers: [example.com/own]}");
    cluster.delete(Pod.TYPE.resource(), "leaving", "");
    String version = version("leaving");
    scheduling.createNode("a", "", "");
    cluster.remains("nothing is written", () -> version("leaving").equals(version));
    cluster.patch(Pod.TYPE.resource(), "leaving", "", "metadata: {finalizers: []}");
  }

  @Test
  @ResyncMayWrite("a retry during the preemption reports the terminating victim")
  void sparesPodsThatABudgetProtects() {
    for (String name : new String[] {"a", "b"}) {
      scheduling.createNode(name, "", "");
    }
    scheduling.createPod("guarded-1", "1500m", "nodeSelector: {kubernetes.io/hostname: a}");
    scheduling.createPod("free-1", "1500m", "nodeSelector: {kubernetes.io/hostname: b}");
    scheduling.awaitNode("guarded-1", "a");
    scheduling.awaitNode("free-1", "b");
    cluster.create(
        BUDGETS,
        "{metadata: {name: all}, spec: {minAvailable: 1, selector: {matchLabels: {app:"
            + " guarded}}}}");
    scheduling.createPod("high", "1", "priorityClassName: high");
    eventually(
        "the pod without a budget must leave",
        () -> AnyObject.of(scheduling.pod("free-1")).isBeingDeleted());
    assertThat(AnyObject.of(scheduling.pod("guarded-1")).isBeingDeleted()).isFalse();
    cluster.delete(BUDGETS, "all", "");
  }

  @Test
  @ResyncMayWrite("a retry during the preemption reports the terminating victim")
  void preemptionForASpreadWaitsForATerminatingPodFirst() {
    scheduling.createNode("a", "", "");
    scheduling.createNode("b", "", "unschedulable: true");
    scheduling.createPod("web-old", "0", "");
    scheduling.createPod("web-leaving", "0", "");
    cluster.patch(
        Pod.TYPE.resource(), "web-old", "status", "status: {startTime: '2020-01-01T00:00:00Z'}");
    cluster.delete(Pod.TYPE.resource(), "web-leaving", "");

    scheduling.createPod(
        "web-high",
        "0",
        """
        priorityClassName: high
          topologySpreadConstraints:
          - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule,
            labelSelector: {matchLabels: {app: web}}}
        """);
    assertThat(scheduling.pod("web-high").text("status", "nominatedNodeName")).contains("a");
    assertThat(AnyObject.of(scheduling.pod("web-old")).isBeingDeleted()).isFalse();

    cluster.delete(Pod.TYPE.resource(), "web-leaving", "gracePeriodSeconds: 0");
    eventually(
        "the other pod leaves", () -> AnyObject.of(scheduling.pod("web-old")).isBeingDeleted());
  }

  @Test
  void skipsAPendingPodThatIsBeingDeleted() {
    GroupVersionResource pods = Pod.TYPE.resource();
    scheduling.createPod("late", "1", "");
    cluster.patch(pods, "late", "", "metadata: {finalizers: [example.com/wait]}");
    cluster.delete(pods, "late", "");

    scheduling.createNode("a", "", "");

    scheduling.awaitEvent("late", "FailedScheduling", "skip schedule deleting pod: default/late");
    assertThat(scheduling.nodeOf("late")).isEmpty();
    cluster.patch(pods, "late", "", "metadata: {finalizers: null}");
  }
}

package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.KubernetesSelection;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.resource.v1.DeviceClass;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import io.binnacle.views.scheduling.v1.PriorityClass;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The messages are those of kube-scheduler 1.37. Each pod needs a whole node, unless a test says
/// otherwise.
@Tag(Tier.FULL)
class GangSchedulingTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource GROUPS = PodGroup.TYPE.resource();
  private static final String HIGH = "priorityClassName: high";
  private static final String SPREAD =
      "\n  topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname,"
          + " whenUnsatisfiable: DoNotSchedule, labelSelector: {matchExpressions:"
          + " [{key: app, operator: In, values: [g, low]}]}}]";
  private static final String AVOIDS_GANG =
      "\n  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
          + " [{topologyKey: zone, labelSelector: {matchLabels: {app: g}}}]}}";
  private static final String DEALLOCATED =
      ", deallocation and deletion of ResourceClaims completed";
  private static final String NO_VICTIMS =
      ", pod group preemption: No preemption victims found for incoming preemptor";

  @TempDir static Path directory;
  private static TestCluster cluster;
  private static SchedulingCluster scheduling;

  @BeforeAll
  static void start() throws Exception {
    KubernetesFeatures features =
        KubernetesSelection.of(
                Optional.empty(),
                List.of("GenericWorkload=true"),
                List.of("scheduling.k8s.io/v1beta1=true"))
            .resolve(KubernetesRelease.of("1.37"), _ -> {});
    cluster = TestCluster.start(directory, features, "scheduler", "podgroup-protection-controller");
    scheduling = new SchedulingCluster(cluster);
    cluster.create(PriorityClass.TYPE.resource(), "{metadata: {name: high}, value: 100}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void clear() {
    scheduling.clear();
    cluster.list(GROUPS).forEach(group -> cluster.delete(GROUPS, AnyObject.of(group).name(), ""));
  }

  @Test
  void podsWaitForTheirGroupAndForEnoughPods() {
    createNodes("a", "b", "c");
    createPods("g", 0, 2, "");
    cluster.remains("no pod is bound without the group", () -> bound("g") == 0);
    createGang("g", 3, "");
    cluster.remains("no pod is bound before there are three", () -> bound("g") == 0);
    assertThat(Pod.of(scheduling.pod("g-0")).status().conditions()).isEmpty();

    createPods("g", 2, 3, "");

    awaitCondition("g", "Scheduled", "");
    assertThat(bound("g")).isEqualTo(3);
  }

  @Test
  void aGangThatDoesNotFitKeepsNothingAndIsRetried() {
    createNodes("a", "b");
    createGang("g", 4, "");
    createPods("g", 0, 4, "");
    String shortfall = "minCount (4) cannot be satisfied: 2 scheduled, 1 remaining";
    awaitCondition("g", "Unschedulable", shortfall + NO_VICTIMS);
    scheduling.awaitMessage("g-0", "pod group is unschedulable, " + shortfall + NO_VICTIMS);
    scheduling.awaitMessage("g-2", "0/2 nodes are available: 2 Insufficient cpu.");
    scheduling.awaitEvent("g-3", "FailedScheduling", shortfall);

    scheduling.createPod("other", "2", "");
    scheduling.awaitAnyNode("other");
    createNodes("c", "d");
    cluster.remains("no pod is bound", () -> bound("g") == 0);
    remove("other");

    awaitCondition("g", "Scheduled", "");
    assertThat(bound("g")).isEqualTo(4);
  }

  @Test
  void ofTwoGangsThatCompeteOneRunsAfterTheOther() {
    createNodes("a", "b", "c");
    createGang("x", 2, "");
    createGang("z", 2, "");
    for (int i = 0; i < 2; i++) {
      createPods("x", i, i + 1, "");
      createPods("z", i, i + 1, "");
    }
    awaitCondition("x", "Scheduled", "");
    cluster.remains("the second gang has no node", () -> bound("z") == 0);

    remove("x-0");

    awaitCondition("z", "Scheduled", "");
  }

  @Test
  void aLowerMinCountBindsWhatFitsAndTheRestFollowsAlone() {
    createNodes("a", "b");
    createGang("g", 3, "");
    createPods("g", 0, 3, "");

    cluster.patch(GROUPS, "g", "", "spec: {schedulingPolicy: {gang: {minCount: 2}}}");

    awaitCondition("g", "Scheduled", "");
    scheduling.awaitMessage("g-2", "0/2 nodes are available: 2 Insufficient cpu.");
    createNodes("c");
    scheduling.awaitNode("g-2", "c");
  }

  @Test
  void podsMustHaveThePriorityOfTheirGroup() {
    createNodes("a");
    createGang("g", 1, "");
    createPods("g", 0, 1, HIGH);

    String message =
        "all pods in a single pod group should have the same priority as the pod group's priority,"
            + " got 100 and 0";
    awaitCondition("g", "SchedulerError", message);
    scheduling.awaitMessage("g-0", message);
  }

  @Test
  void aGangPreemptsOnlyWhatItNeedsAndKeepsTheNodesMeanwhile() {
    createNodes("a", "b", "c");
    Stream.of("a", "b", "c").forEach(node -> createLowPod(node, "2"));
    createGang("g", 2, HIGH);
    createPods("g", 0, 2, HIGH);

    eventually("two victims are terminating", () -> terminating().size() == 2);
    List<String> victims = terminating();
    scheduling.awaitEvent(
        victims.getFirst(),
        "Preempted",
        "Preempted by podgroup " + group("g").uid() + " on node cluster");
    remove(victims.getFirst());
    awaitCondition(
        "g",
        "Unschedulable",
        "minCount (2) cannot be satisfied: 1 scheduled, 0 remaining, pod group preemption: ongoing"
            + " preemption on nominated nodes");
    scheduling.createPod("other", "2", "");
    cluster.remains(
        "the free node stays free", () -> scheduling.nodeOf("other").isEmpty() && bound("g") == 0);
    assertThat(terminating()).containsExactly(victims.getLast());

    remove(victims.getLast());

    awaitCondition("g", "Scheduled", "");
  }

  @Test
  void aGangThatCannotFitPreemptsNothing() {
    createNodes("a");
    createLowPod("a", "2");
    createGang("g", 2, HIGH);
    createPods("g", 0, 2, HIGH);

    awaitCondition(
        "g",
        "Unschedulable",
        "minCount (2) cannot be satisfied: 0 scheduled, 1 remaining"
            + DEALLOCATED
            + ", pod group preemption: minCount (2) cannot be satisfied: 1 scheduled, 0 remaining");
    assertThat(terminating()).isEmpty();
  }

  @Test
  void aGangPreemptsAPodOnAnotherNodeThatIsInItsWay() {
    scheduling.createNode("a", "zone: z", "");
    scheduling.createNode("b", "zone: z", "unschedulable: true");
    scheduling.createPod("low-b", "0", "nodeName: b" + AVOIDS_GANG);
    createLowPod("a", "0");
    createGang("g", 1, HIGH);
    createPods("g", 0, 1, HIGH);

    eventually("only that pod is terminating", () -> terminating().equals(List.of("low-b")));
    remove("low-b");
    scheduling.awaitNode("g-0", "a");
  }

  @Test
  void aSpreadGangPreemptsNoUnrelatedPod() {
    createNodes("a", "b");
    Stream.of("a", "b").forEach(node -> createLowPod(node, "2"));
    scheduling.createPod("other", "0", "nodeName: a");
    createGang("g", 2, HIGH);
    createPods("g", 0, 2, HIGH + SPREAD);

    eventually("two victims are terminating", () -> terminating().size() >= 2);
    remove("low-a");
    remove("low-b");

    awaitCondition("g", "Scheduled", "");
    assertThat(terminating()).isEmpty();
  }

  /// The removal of a terminating pod makes its domain seem emptier than an empty one.
  @Test
  void aGangPreemptsNothingIfNoChoiceOfVictimsPassesTheFilters() {
    scheduling.createNode("a", "zone: z", "");
    scheduling.createNode("b", "zone: z", "unschedulable: true");
    scheduling.createPod("other", "0", "nodeName: b" + AVOIDS_GANG);
    createLowPod("b", "0");
    cluster.delete(PODS, "low-b", "");
    createGang("g", 1, HIGH);
    createPods("g", 0, 1, HIGH + SPREAD);

    awaitCondition(
        "g",
        "Unschedulable",
        "minCount (1) cannot be satisfied: 0 scheduled, 0 remaining"
            + DEALLOCATED
            + ", pod group preemption: pod group is unschedulable");
    assertThat(terminating()).containsExactly("low-b");
  }

  @Test
  void thePodsOfAGangShareTheAllocationOfAClaim() {
    createNodes("a", "b");
    cluster.create(DeviceClass.TYPE.resource(), "{metadata: {name: gpu}, spec: {}}");
    cluster.create(
        ResourceSlice.TYPE.resource(),
        """
            metadata: {name: b}
            spec:
              driver: example.com
              nodeName: b
              pool: {name: b, generation: 1, resourceSliceCount: 1}
              devices: [{name: only}]
            """);
    cluster.create(
        ResourceClaim.TYPE.resource(),
        """
            metadata: {name: shared}
            spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
            """);
    createGang("g", 3, "");
    List<String> pods = List.of("g-0", "g-1", "g-2");
    for (String pod : pods) {
      scheduling.createPod(
          pod,
          "0",
          "schedulingGroup: {podGroupName: g}\n"
              + "  resourceClaims: [{name: gpu, resourceClaimName: shared}]");
    }

    pods.forEach(pod -> scheduling.awaitNode(pod, "b"));
    ResourceClaim claim = ResourceClaim.of(cluster.get(ResourceClaim.TYPE.resource(), "shared"));
    assertThat(claim.status().reservedFor()).hasSize(3);
  }

  @Test
  void theOtherPodsReportThatAPluginHasFailedForOne() {
    createNodes("c", "d");
    cluster.create(
        DeviceClass.TYPE.resource(),
        """
            metadata: {name: broken}
            spec: {selectors: [{cel: {expression: 'device.attributes["a"].missing'}}]}
            """);
    cluster.create(
        ResourceSlice.TYPE.resource(),
        """
            metadata: {name: d}
            spec:
              driver: example.com
              nodeName: d
              pool: {name: d, generation: 1, resourceSliceCount: 1}
              devices: [{name: only}]
            """);
    cluster.create(
        ResourceClaim.TYPE.resource(),
        """
            metadata: {name: broken}
            spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: broken}}]}}
            """);
    createGang("g", 2, "");
    createPods("g", 0, 1, "resourceClaims: [{name: gpu, resourceClaimName: broken}]");
    createPods("g", 1, 2, "");

    eventually(
        "the pod has a condition",
        () -> !Pod.of(scheduling.pod("g-0")).status().conditions().isEmpty());
    String error = Pod.of(scheduling.pod("g-0")).status().conditions().getFirst().message();
    assertThat(error).startsWith("running \"DynamicResources\" filter plugin: ");
    String ofOthers = "failed to schedule other pod from a pod group: " + error;
    scheduling.awaitMessage("g-1", ofOthers);
    awaitCondition("g", "SchedulerError", ofOthers);
  }

  @Test
  void aGangThatLosesAPodGivesUpItsNominatedNodes() {
    createNodes("a", "b");
    createLowPod("a", "2");
    createGang("g", 2, HIGH);
    createPods("g", 0, 2, HIGH);
    eventually("a node is nominated", () -> !scheduling.nominatedNode("g-0").isEmpty());
    scheduling.createPod("other", "2", "");

    remove("g-1");

    scheduling.awaitNode("other", "b");
    eventually("no node is nominated", () -> scheduling.nominatedNode("g-0").isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"single, 1", "all, 2"})
  void theDisruptionModeDecidesHowManyPodsAreEvicted(String mode, int victims) {
    createNodes("a", "b");
    createGang("g", 2, "disruptionMode: {" + mode + ": {}}");
    createPods("g", 0, 2, "");
    awaitCondition("g", "Scheduled", "");

    scheduling.createPod("urgent", "2", HIGH);

    eventually("a node is nominated", () -> !scheduling.nominatedNode("urgent").isEmpty());
    eventually("the victims are terminating", () -> terminating().size() >= victims);
    cluster.remains("no other pod is evicted", () -> terminating().size() == victims);
    terminating().forEach(GangSchedulingTest::remove);
    scheduling.awaitAnyNode("urgent");
  }

  @Test
  void aGroupIsNotDeletedBeforeItsPodsHaveEnded() {
    cluster.create(
        GROUPS,
        """
            metadata: {name: g, finalizers: [scheduling.k8s.io/podgroup-protection]}
            spec: {schedulingPolicy: {basic: {}}}
            """);
    createPods("g", 0, 2, "");
    cluster.delete(GROUPS, "g", "");
    remove("g-0");
    cluster.remains("the group exists", () -> cluster.find(GROUPS, "g").isPresent());

    cluster.patch(PODS, "g-1", "status", "status: {phase: Failed}");

    eventually("the group is gone", () -> cluster.find(GROUPS, "g").isEmpty());
  }

  private static void createNodes(String... names) {
    Stream.of(names).forEach(name -> scheduling.createNode(name, "", ""));
  }

  private static void createGang(String name, int minCount, String spec) {
    cluster.create(
        GROUPS,
        "{metadata: {name: %s}, spec: {schedulingPolicy: {gang: {minCount: %d}}, %s}}"
            .formatted(name, minCount, spec));
  }

  private static void createPods(String group, int from, int to, String spec) {
    for (int i = from; i < to; i++) {
      scheduling.createPod(
          group + "-" + i, "2", "schedulingGroup: {podGroupName: " + group + "}\n  " + spec);
    }
  }

  private static void createLowPod(String node, String cpu) {
    scheduling.createPod("low-" + node, cpu, "nodeName: " + node);
  }

  private static void remove(String pod) {
    cluster.delete(PODS, pod, "gracePeriodSeconds: 0");
  }

  private static PodGroup group(String name) {
    return PodGroup.TYPE.view(cluster.get(GROUPS, name));
  }

  private static void awaitCondition(String group, String reason, String message) {
    Condition condition =
        Conditions.of("PodGroupInitiallyScheduled", reason.equals("Scheduled"), reason, message);
    eventually(group + " has " + condition, () -> Conditions.has(group(group), condition));
  }

  private static long bound(String group) {
    return pods()
        .filter(pod -> pod.name().startsWith(group + "-") && !pod.spec().nodeName().isEmpty())
        .count();
  }

  private static List<String> terminating() {
    return pods().filter(Pod::isBeingDeleted).map(Pod::name).toList();
  }

  private static Stream<Pod> pods() {
    return cluster.list(PODS).stream().map(Pod::of);
  }
}

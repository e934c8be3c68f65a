package io.binnacle.controllers.disruption;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DisruptionControllerTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource BUDGETS =
      new GroupVersionResource("policy", "v1", "poddisruptionbudgets");
  private static final GroupVersionResource REPLICA_SETS =
      new GroupVersionResource("apps", "v1", "replicasets");
  private static final GroupVersionResource DEFINITIONS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");
  private static final GroupVersionResource FLEETS =
      new GroupVersionResource("example.com", "v1", "fleets");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "disruption-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void createBudget(String name, String rule) {
    cluster.create(
        BUDGETS,
        "{metadata: {name: %s}, spec: {selector: {matchLabels: {app: %s}}, %s}}"
            .formatted(name, name, rule));
  }

  /// Creates a ready pod that an object controls.
  private static void createPod(String name, String app, String kind, ObjectValue owner) {
    cluster.create(
        PODS,
        """
            metadata:
              name: %s
              labels: {app: %s}
              ownerReferences: [{%s, name: %s, uid: %s, controller: true}]
            spec: {containers: [{name: main, image: none}]}
            """
            .formatted(name, app, kind, AnyObject.of(owner).name(), AnyObject.of(owner).uid()));
    cluster.runPod(name);
  }

  private static boolean hasNumbers(String budget, long expected, long healthy, long allowed) {
    ObjectValue found = cluster.get(BUDGETS, budget);
    return found.integer("status", "expectedPods").equals(Optional.of(expected))
        && found.integer("status", "currentHealthy").equals(Optional.of(healthy))
        && found.integer("status", "disruptionsAllowed").equals(Optional.of(allowed));
  }

  @Test
  void protectsThePodsOfAWorkload() throws Exception {
    createBudget("web", "maxUnavailable: 50%");
    eventually("no pods are expected", () -> hasNumbers("web", 0, 0, 0));
    ObjectValue owner =
        cluster.create(
            REPLICA_SETS,
            """
            metadata: {name: web}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: main, image: none}]}
            """);
    createPod("web-1", "web", "apiVersion: apps/v1, kind: ReplicaSet", owner);
    eventually("one pod is missing", () -> hasNumbers("web", 2, 1, 0));
    assertThatThrownBy(() -> evict("web-1"))
        .isInstanceOf(ApiFailure.class)
        .hasMessageContaining("disruption budget");
    createPod("web-2", "web", "apiVersion: apps/v1, kind: ReplicaSet", owner);
    eventually("one may be evicted", () -> hasNumbers("web", 2, 2, 1));
    assertThat(
            Conditions.find(AnyObject.of(cluster.get(BUDGETS, "web")), "DisruptionAllowed")
                .orElseThrow()
                .json())
        .satisfies(
            condition -> {
              assertThat(condition.text("reason")).contains("SufficientPods");
              assertThat(condition.text("message")).contains("");
              assertThat(condition.integer("observedGeneration")).contains(1L);
            });
    evict("web-1");
    eventually("no other may be evicted", () -> hasNumbers("web", 2, 1, 0));
    cluster.patch(REPLICA_SETS, "web", "", "spec: {replicas: 6}");
    eventually("the new number counts", () -> hasNumbers("web", 6, 1, 0));
  }

  private static void evict(String pod) throws Exception {
    cluster
        .client()
        .create(
            PODS,
            new ObjectKey("default", pod),
            "eviction",
            TestCluster.parse(
                "{apiVersion: policy/v1, kind: Eviction, metadata: {name: %s}}".formatted(pod)));
  }

  @Test
  void readsTheScaleOfCustomResources() {
    cluster.create(
        DEFINITIONS,
        """
            metadata: {name: fleets.example.com}
            spec:
              group: example.com
              names: {plural: fleets, singular: fleet, kind: Fleet, listKind: FleetList}
              scope: Namespaced
              versions:
              - name: v1
                served: true
                storage: true
                schema:
                  openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
                subresources:
                  scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}
            """);
    eventually(
        "the resource is served",
        () ->
            Conditions.isTrue(
                AnyObject.of(cluster.get(DEFINITIONS, "fleets.example.com")), "Established"));
    ObjectValue fleet =
        cluster.create(
            FLEETS,
            "{apiVersion: example.com/v1, kind: Fleet, metadata: {name: ships}, spec: {replicas:"
                + " 5}}");
    createPod("ship", "ships", "apiVersion: example.com/v1, kind: Fleet", fleet);
    createBudget("ships", "maxUnavailable: 5");
    eventually("the scale counts", () -> hasNumbers("ships", 5, 1, 1));
  }

  @Test
  void allowsNothingWithoutARule() {
    createBudget("vague", "unhealthyPodEvictionPolicy: AlwaysAllow");
    ObjectValue owner =
        cluster.create(GroupVersionResource.core("configmaps"), "{metadata: {name: vague}}");
    createPod("vague", "vague", "apiVersion: v1, kind: ConfigMap", owner);
    eventually("the pod is healthy", () -> hasNumbers("vague", 0, 1, 0));
  }

  @Test
  void allowsNothingWhenTheWorkloadIsUnknown() {
    ObjectValue owner =
        cluster.create(GroupVersionResource.core("configmaps"), "{metadata: {name: no-workload}}");
    createPod("lost", "lost", "apiVersion: v1, kind: ConfigMap", owner);
    createBudget("lost", "maxUnavailable: 1");
    eventually(
        "the condition says why",
        () ->
            Conditions.find(AnyObject.of(cluster.get(BUDGETS, "lost")), "DisruptionAllowed")
                .filter(condition -> condition.reason().equals("SyncFailed"))
                .map(Condition::message)
                .equals(Optional.of("configmaps does not implement the scale subresource")));
  }

  @Test
  void reportsAKindWithoutScaleEvenIfTheOwnerIsGone() {
    ObjectValue owner = TestCluster.parse("metadata: {name: gone, uid: gone}");
    createPod("stray", "stray", "apiVersion: batch/v1, kind: Job", owner);
    createBudget("stray", "maxUnavailable: 1");

    assertThat(
            Conditions.find(AnyObject.of(cluster.get(BUDGETS, "stray")), "DisruptionAllowed")
                .map(Condition::message))
        .contains("jobs.batch does not implement the scale subresource");
  }

  @Test
  void warnsOfAPodWithSeveralBudgets() {
    createBudget("shared", "minAvailable: 1");
    cluster.create(
        BUDGETS, "{metadata: {name: twin}, spec: {selector: {matchLabels: {app: shared}}}}");
    ObjectValue owner = TestCluster.parse("metadata: {name: gone, uid: gone}");
    createPod("shared", "shared", "apiVersion: batch/v1, kind: Job", owner);

    eventually("the pod has the Event", () -> hasOverlapEvent("shared"));
  }

  @Test
  void warnsOfSeveralBudgetsAfterAnyChangeOfThePod() {
    ObjectValue owner = TestCluster.parse("metadata: {name: gone, uid: gone}");
    createPod("older", "older", "apiVersion: batch/v1, kind: Job", owner);
    createBudget("older", "minAvailable: 1");
    cluster.create(
        BUDGETS, "{metadata: {name: later}, spec: {selector: {matchLabels: {app: older}}}}");
    cluster.patch(PODS, "older", "", "metadata: {annotations: {note: any}}");

    eventually("the pod has the Event", () -> hasOverlapEvent("older"));
  }

  private static boolean hasOverlapEvent(String pod) {
    return cluster.list(GroupVersionResource.core("events")).stream()
        .filter(event -> event.hasTextAt(pod, "involvedObject", "name"))
        .anyMatch(event -> event.hasTextAt("MultiplePodDisruptionBudgets", "reason"));
  }

  @Test
  void resetsStaleDisruptionConditions() {
    cluster.create(
        PODS, "{metadata: {name: spared}, spec: {containers: [{name: main, image: none}]}}");
    cluster.patch(
        PODS,
        "spared",
        "status",
        """
            status:
              conditions:
              - type: DisruptionTarget
                status: "True"
                reason: PreemptionByScheduler
                lastTransitionTime: "2020-01-01T00:00:00Z"
            """);
    eventually(
        "the condition is false",
        () ->
            Conditions.find(Pod.of(cluster.get(PODS, "spared")), "DisruptionTarget")
                .filter(condition -> condition.status().equals("False"))
                .filter(condition -> condition.reason().isEmpty())
                .isPresent());
  }

  @Test
  void reportsPodsWithoutAControllerWithTheSelectorAsGoPrintsIt() {
    cluster.create(
        PODS,
        "{metadata: {name: loose, labels: {app: loose}}, spec: {containers: [{name: a, image: a}]}}");
    createBudget("loose", "maxUnavailable: 1");

    assertThat(cluster.list(GroupVersionResource.core("events")))
        .map(event -> event.text("message").orElseThrow())
        .anyMatch(
            message ->
                message.contains(
                    "(selector: &LabelSelector{MatchLabels:map[string]string{app: loose,},"
                        + "MatchExpressions:[]LabelSelectorRequirement{},}) were found"));
  }
}

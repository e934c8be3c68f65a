package io.binnacle.controllers.deployment;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kernel.request.RequestInfo;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class DeploymentControllerTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource DEPLOYMENTS = Deployment.TYPE.resource();
  private static final GroupVersionResource REPLICA_SETS = ReplicaSet.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "deployment-controller", "replicaset-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource : List.of(DEPLOYMENTS, REPLICA_SETS, PODS)) {
      eventually(
          "all are deleted",
          () -> {
            List<ObjectValue> left = cluster.list(resource);
            for (ObjectValue object : left) {
              if (cluster.find(resource, AnyObject.of(object).name()).isPresent()) {
                cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0");
              }
            }
            return left.isEmpty();
          });
    }
  }

  private static ObjectValue create(String image, int replicas, String moreSpec) {
    return cluster.create(DEPLOYMENTS, manifest(image, replicas, moreSpec));
  }

  private static String manifest(String image, int replicas, String moreSpec) {
    return """
        metadata: {name: web}
        spec:
          replicas: %d
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: main, image: %s}]}
        %s
        """
        .formatted(replicas, image, moreSpec.indent(2));
  }

  private static void setImage(String image) {
    change("spec: {template: {spec: {containers: [{name: main, image: %s}]}}}".formatted(image));
  }

  private static void change(String yaml) {
    cluster.patch(DEPLOYMENTS, "web", "", yaml);
  }

  private static ObjectValue web() {
    return cluster.get(DEPLOYMENTS, "web");
  }

  /// Returns the number of pods that a ReplicaSet shall have, found by its image.
  private static Optional<Long> size(String image) {
    return replicaSet(image).flatMap(found -> found.integer("spec", "replicas"));
  }

  private static Optional<ObjectValue> replicaSet(String image) {
    return cluster.list(REPLICA_SETS).stream()
        .filter(replicaSet -> image.equals(imageOf(replicaSet, "spec", "template", "spec")))
        .findFirst();
  }

  private static String imageOf(ObjectValue object, String... path) {
    return object
        .object(path)
        .flatMap(spec -> ((ObjectValue) spec.items("containers").getFirst()).text("image"))
        .orElseThrow();
  }

  /// Returns the images of all pods, sorted: the order of the pods depends on template hashes.
  private static List<String> images() {
    return cluster.list(PODS).stream().map(pod -> imageOf(pod, "spec")).sorted().toList();
  }

  /// Does the work of the kubelets: all pods run.
  private static void runPods() {
    for (ObjectValue pod : cluster.list(PODS)) {
      if (!Pods.isReady(Pod.of(pod)) && cluster.find(PODS, Pod.of(pod).name()).isPresent()) {
        cluster.runPod(Pod.of(pod).name());
      }
    }
  }

  private static void awaitRollout(String image, long replicas) {
    eventually(
        image + " is rolled out",
        () -> {
          runPods();
          ObjectValue deployment = web();
          return size(image).equals(Optional.of(replicas))
              && RolloutStatus.isComplete(Deployment.of(deployment))
              && hasReason(deployment, "Progressing", "NewReplicaSetAvailable");
        });
  }

  private static boolean hasReason(ObjectValue deployment, String type, String reason) {
    return DeploymentConditions.hasReason(Deployment.of(deployment), type, reason);
  }

  private static Optional<String> revision(ObjectValue object) {
    return AnyObject.of(object).annotation(Revisions.REVISION);
  }

  @Test
  void rollsOutTemplatesAndRollsBack() {
    ObjectValue deployment =
        create("v1", 3, "strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}");
    eventually("its pods exist", () -> images().size() == 3);
    ObjectValue first = replicaSet("v1").orElseThrow();
    String hash = AnyObject.of(first).label(ReplicaSets.HASH_LABEL).orElseThrow();
    assertThat(AnyObject.of(first).name()).isEqualTo("web-" + hash);
    assertThat(AnyObject.of(first).controllerRef().orElseThrow().uid())
        .isEqualTo(AnyObject.of(deployment).uid());
    assertThat(first.text("spec", "selector", "matchLabels", ReplicaSets.HASH_LABEL))
        .contains(hash);
    eventually(
        "it is not available", () -> hasReason(web(), "Available", "MinimumReplicasUnavailable"));
    awaitRollout("v1", 3);
    assertThat(Conditions.isTrue(AnyObject.of(web()), "Available")).isTrue();
    assertThat(revision(web())).contains("1");

    setImage("v2");
    eventually("a new pod exists", () -> images().contains("v2"));
    cluster.remains(
        "one new pod, and all old pods until it is ready",
        () -> images().equals(List.of("v1", "v1", "v1", "v2")));
    assertThat(size("v1")).contains(3L);
    awaitRollout("v2", 3);
    assertThat(size("v1")).contains(0L);
    assertThat(revision(web())).contains("2");

    setImage("v1");
    awaitRollout("v1", 3);
    assertThat(revision(web())).contains("3");
    ObjectValue reused = replicaSet("v1").orElseThrow();
    assertThat(AnyObject.of(reused).uid()).isEqualTo(AnyObject.of(first).uid());
    assertThat(AnyObject.of(reused).annotation(Revisions.HISTORY)).contains("1");
    String version = web().text("metadata", "resourceVersion").orElseThrow();
    cluster.remains(
        "nothing is written",
        () -> web().text("metadata", "resourceVersion").equals(Optional.of(version)));
  }

  @Test
  void pausesAndScales() {
    create("v1", 2, "");
    awaitRollout("v1", 2);
    change("spec: {paused: true}");
    eventually("the pause is recorded", () -> hasReason(web(), "Progressing", "DeploymentPaused"));
    setImage("v2");
    cluster.remains("the old pods", () -> images().equals(List.of("v1", "v1")));
    change("spec: {replicas: 4}");
    eventually("it is scaled nevertheless", () -> images().size() == 4);
    assertThat(size("v2")).isEmpty();
    change("spec: {paused: false}");
    awaitRollout("v2", 4);
    change("spec: {replicas: 0}");
    eventually("no pods are left", () -> images().isEmpty());
    assertThat(revision(web())).contains("2");
  }

  @Test
  void keepsProportionsWhenScaledDuringARollout() {
    create("v1", 10, "strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 4}}");
    awaitRollout("v1", 10);
    setImage("v2");
    eventually("the rollout waits for new pods", () -> size("v2").equals(Optional.of(4L)));
    change("spec: {replicas: 20}");
    eventually(
        "both grow",
        () -> size("v1").equals(Optional.of(12L)) && size("v2").equals(Optional.of(8L)));
    awaitRollout("v2", 20);
  }

  @Test
  void stallsIfScaledToTheSizeOfItsOnlyActiveReplicaSet() {
    create("v1", 2, "strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}");
    awaitRollout("v1", 2);
    change("spec: {paused: true}");
    change("spec: {replicas: 1}");
    String name = AnyObject.of(replicaSet("v1").orElseThrow()).name();
    String outdated = "metadata: {annotations: {%s: '2'}}".formatted(Revisions.DESIRED_REPLICAS);
    cluster.patch(REPLICA_SETS, name, "", outdated);
    setImage("v2");
    change("spec: {paused: false}");
    cluster.remains("no new ReplicaSet exists", () -> replicaSet("v2").isEmpty());

    change("spec: {replicas: 3}");
    awaitRollout("v2", 3);
  }

  @Test
  void recreateWaitsOn134WhileAnEndedPodRemains(@TempDir Path otherDirectory) throws Exception {
    try (TestCluster old =
        TestCluster.start(
            otherDirectory,
            KubernetesRelease.of("1.34").defaults(),
            "deployment-controller",
            "replicaset-controller")) {
      old.create(DEPLOYMENTS, manifest("v1", 1, "strategy: {type: Recreate}"));
      eventually("the pod exists", () -> old.list(PODS).size() == 1);
      String pod = Pod.of(old.list(PODS).getFirst()).name();
      old.patch(PODS, pod, "", "metadata: {finalizers: [example.com/wait]}");
      old.patch(DEPLOYMENTS, "web", "", "spec: {template: {spec: {hostname: next}}}");
      eventually("it terminates", () -> Pod.of(old.get(PODS, pod)).isBeingDeleted());
      old.patch(PODS, pod, "status", "status: {phase: Failed}");
      cluster.remains("there is one ReplicaSet", () -> old.list(REPLICA_SETS).size() == 1);

      old.patch(PODS, pod, "", "metadata: {finalizers: null}");
      eventually("the rollout continues", () -> old.list(REPLICA_SETS).size() == 2);
    }
  }

  @Test
  void recreatesOnlyWhenAllOldPodsAreGone() {
    create("v1", 2, "strategy: {type: Recreate}");
    awaitRollout("v1", 2);
    String pod = Pod.of(cluster.list(PODS).getFirst()).name();
    cluster.patch(PODS, pod, "", "metadata: {finalizers: [example.com/wait]}");
    setImage("v2");
    eventually("one old pod is left", () -> images().equals(List.of("v1")));
    cluster.remains("it holds up the new ones", () -> images().equals(List.of("v1")));
    cluster.patch(PODS, pod, "", "metadata: {finalizers: null}");
    eventually("the new pods exist", () -> images().equals(List.of("v2", "v2")));
    awaitRollout("v2", 2);
  }

  @Test
  void recreateKeepsAnOldReplicaSetWhileItsPodTerminates() {
    create("v1", 1, "strategy: {type: Recreate}\nrevisionHistoryLimit: 0");
    awaitRollout("v1", 1);
    String pod = Pod.of(cluster.list(PODS).getFirst()).name();
    cluster.patch(PODS, pod, "", "metadata: {finalizers: [example.com/wait]}");
    cluster.patch(DEPLOYMENTS, "web", "", "spec: {replicas: 0}");
    setImage("v2");
    cluster.remains("the old ReplicaSet", () -> replicaSet("v1").isPresent());
    cluster.patch(PODS, pod, "", "metadata: {finalizers: null}");
    eventually("the old ReplicaSet is deleted", () -> replicaSet("v1").isEmpty());
  }

  @Test
  void pausingRecreateScalesTheOldReplicaSetUpAgain() {
    String pod = pauseRecreateWhileAPodTerminates(1);
    eventually("a replacement for the old pod", () -> cluster.list(PODS).size() == 2);
    cluster.patch(PODS, pod, "", "metadata: {finalizers: null}");
    cluster.remains("the old ReplicaSet", () -> replicaSet("v1").isPresent());
  }

  @Test
  void pausingRecreateWithoutHistoryDeletesTheOldReplicaSet() {
    String pod = pauseRecreateWhileAPodTerminates(0);
    eventually("the old ReplicaSet is deleted", () -> replicaSet("v1").isEmpty());
    cluster.patch(PODS, pod, "", "metadata: {finalizers: null}");
    cluster.patch(DEPLOYMENTS, "web", "", "spec: {paused: false}");
    eventually("the rollout continues", () -> replicaSet("v2").isPresent());
  }

  /// Returns the name of the pod, which a finalizer keeps.
  private String pauseRecreateWhileAPodTerminates(int historyLimit) {
    create("v1", 1, "strategy: {type: Recreate}\nrevisionHistoryLimit: " + historyLimit);
    awaitRollout("v1", 1);
    String pod = Pod.of(cluster.list(PODS).getFirst()).name();
    cluster.patch(PODS, pod, "", "metadata: {finalizers: [example.com/wait]}");
    setImage("v2");
    eventually(
        "the Deployment counts no pods", () -> web().integer("status", "replicas").isEmpty());
    cluster.patch(DEPLOYMENTS, "web", "", "spec: {paused: true}");
    return pod;
  }

  @Test
  void keepsOldReplicaSetsUpToTheHistoryLimit() {
    create("v1", 1, "revisionHistoryLimit: 1");
    for (String image : List.of("v1", "v2", "v3")) {
      setImage(image);
      awaitRollout(image, 1);
    }
    eventually("the oldest is deleted", () -> replicaSet("v1").isEmpty());
    cluster.remains("the others", () -> cluster.list(REPLICA_SETS).size() == 2);
  }

  /// Validation rejects such a Deployment, but imported data is not validated.
  @Test
  void doesNotTreatUnknownStrategyAsRecreate() {
    create("v1", 1, "");
    awaitRollout("v1", 1);
    Deployment imported =
        Deployment.of(web().withAt(Value.of("Canary"), "spec", "strategy", "type"));
    ReplicaSets outdated =
        new ReplicaSets(Optional.empty(), ReplicaSet.TYPE.views(cluster.list(REPLICA_SETS)));
    Rollout rollout =
        new Rollout(
            imported,
            outdated,
            _ -> List.of(),
            new TypedClient(cluster.client()),
            KubernetesRelease.DEFAULT.defaults(),
            cluster.now());
    assertThatThrownBy(rollout::advance).hasMessage("unexpected deployment strategy type: Canary");
    assertThat(size("v1")).contains(1L);
  }

  @Test
  void reportsARolloutWithoutProgress() {
    create("v1", 1, "progressDeadlineSeconds: 1");
    eventually(
        "the deadline is over", () -> hasReason(web(), "Progressing", "ProgressDeadlineExceeded"));
    assertThat(Conditions.isTrue(AnyObject.of(web()), "Progressing")).isFalse();
    awaitRollout("v1", 1);
  }

  @Test
  void usesAnotherNameIfOneIsTaken() {
    create("v1", 1, "");
    awaitRollout("v1", 1);
    String name = AnyObject.of(replicaSet("v1").orElseThrow()).name();
    cluster.delete(DEPLOYMENTS, "web", "propagationPolicy: Background");
    create("v1", 1, "");
    eventually("a second one exists", () -> cluster.list(REPLICA_SETS).size() == 2);
    assertThat(cluster.find(REPLICA_SETS, name)).isPresent();
    eventually(
        "the collision is counted",
        () -> web().integer("status", "collisionCount").equals(Optional.of(1L)));
  }

  @Test
  void stopsCreatingReplicaSetsThatLoseAFieldOfTheTemplate() {
    cluster.create(
        DEPLOYMENTS,
        """
        metadata: {name: web}
        spec:
          replicas: 0
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {hostname: lost, containers: [{name: main, image: v1}]}
        """);
    // Removes the field from each new ReplicaSet, as the server does if its gate is disabled.
    eventually(
        "the controller gives up",
        () -> {
          for (ObjectValue set : cluster.list(REPLICA_SETS)) {
            String patch = "spec: {template: {spec: {hostname: null}}}";
            cluster.patch(REPLICA_SETS, AnyObject.of(set).name(), "", patch);
          }
          return hasReason(web(), "Progressing", "ReplicaSetCreateError");
        });
    assertThat(web().integer("status", "collisionCount")).contains(1L);

    change(
        "spec: {replicas: 1, template: {spec: {hostname: null, containers: [{name: main, image: v2}]}}}");
    awaitRollout("v2", 1);
  }

  @Test
  void adoptsReplicaSetsOfADeletedDeployment() {
    create("v1", 1, "");
    awaitRollout("v1", 1);
    ObjectValue before = replicaSet("v1").orElseThrow();
    cluster.delete(DEPLOYMENTS, "web", "propagationPolicy: Background");
    cluster.patch(
        REPLICA_SETS, AnyObject.of(before).name(), "", "metadata: {ownerReferences: null}");
    ObjectValue second = create("v1", 1, "");
    eventually(
        "it is adopted",
        () ->
            AnyObject.of(replicaSet("v1").orElseThrow())
                .controllerRef()
                .map(OwnerReference::uid)
                .equals(Optional.of(AnyObject.of(second).uid())));
    awaitRollout("v1", 1);
    assertThat(cluster.list(REPLICA_SETS)).hasSize(1);
  }

  @Test
  void updatesTheCurrentReplicaSetDuringDeletionButDoesNotScaleIt() {
    create("v1", 1, "");
    awaitRollout("v1", 1);
    change("metadata: {finalizers: [example.com/hold]}");
    cluster.delete(DEPLOYMENTS, "web", "propagationPolicy: Background");
    try {
      change("{metadata: {annotations: {team: blue}}, spec: {minReadySeconds: 30, replicas: 2}}");

      eventually(
          "the change is observed",
          () ->
              web()
                  .integer("status", "observedGeneration")
                  .equals(web().integer("metadata", "generation")));
      ObjectValue current = replicaSet("v1").orElseThrow();
      assertThat(current.integer("spec", "minReadySeconds")).contains(30L);
      assertThat(AnyObject.of(current).annotation("team")).contains("blue");
      assertThat(size("v1")).contains(1L);
    } finally {
      change("metadata: {finalizers: null}");
    }
  }

  @Test
  void rollsBackToTheRevisionInTheDeprecatedAnnotation() {
    create("v1", 1, "");
    awaitRollout("v1", 1);
    setImage("v2");
    awaitRollout("v2", 1);
    change("metadata: {annotations: {deprecated.deployment.rollback.to: '0'}}");
    awaitRollout("v1", 1);
    assertThat(AnyObject.of(web()).annotation(Rollback.ANNOTATION)).isEmpty();
  }

  @Test
  void aRolloutIsReportedEvenIfScalingDownHasAConflict() {
    create("v1", 2, "strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 2}}");
    awaitRollout("v1", 2);
    cluster.intercept(
        (_, info, _, next) -> {
          if (info instanceof RequestInfo.ResourceInfo request
              && request.verbWord().equals("update")
              && request.resource().equals(REPLICA_SETS)
              && request.subresource().isEmpty()) {
            throw ApiErrors.conflict(REPLICA_SETS, request.name(), "it has been modified");
          }
          return next.get();
        });
    try {
      setImage("v2");

      assertThat(size("v1")).contains(2L);
      assertThat(hasReason(web(), "Progressing", "NewReplicaSetCreated")).isTrue();
    } finally {
      cluster.intercept(RequestInterceptor.NONE);
    }
    awaitRollout("v2", 2);
  }
}

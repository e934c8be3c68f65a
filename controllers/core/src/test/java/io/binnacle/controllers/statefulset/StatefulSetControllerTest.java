package io.binnacle.controllers.statefulset;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.FULL)
class StatefulSetControllerTest {
  private static final GroupVersionResource PVCS = PersistentVolumeClaim.TYPE.resource();
  private static final GroupVersionResource REVISIONS = ControllerRevision.TYPE.resource();
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource SETS = StatefulSet.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "statefulset-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource : List.of(SETS, PODS, PVCS, REVISIONS)) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0"));
    }
  }

  private static ObjectValue create(String image, int replicas, String moreSpec) {
    return cluster.create(
        SETS,
        """
        metadata: {name: db}
        spec:
          serviceName: data
          replicas: %d
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec: {containers: [{name: main, image: %s}]}
        %s
        """
            .formatted(replicas, image, moreSpec.indent(2)));
  }

  private static void change(String yaml) {
    cluster.patch(SETS, "db", "", yaml);
  }

  private static void setImage(String image) {
    change("spec: {template: {spec: {containers: [{name: main, image: %s}]}}}".formatted(image));
  }

  private static ObjectValue db() {
    return cluster.get(SETS, "db");
  }

  /// Returns the pods as `NAME IMAGE`.
  private static List<String> pods() {
    return cluster.list(PODS).stream()
        .map(
            pod ->
                Pod.of(pod).name()
                    + " "
                    + ((ObjectValue) pod.items("spec", "containers").getFirst())
                        .text("image")
                        .orElseThrow())
        .toList();
  }

  private static List<String> claims() {
    return cluster.list(PVCS).stream().map(AnyObject::of).map(AnyObject::name).toList();
  }

  private static void awaitPods(String... pods) {
    eventually("the pods are " + List.of(pods), () -> pods().equals(List.of(pods)));
  }

  /// Waits for pods while it does the work of the kubelets: all pods run.
  private static void awaitRunning(String... pods) {
    eventually(
        "the pods are " + List.of(pods),
        () -> {
          for (ObjectValue pod : cluster.list(PODS)) {
            String name = Pod.of(pod).name();
            if (!Pods.isReady(Pod.of(pod)) && cluster.find(PODS, name).isPresent()) {
              cluster.runPod(name);
            }
          }
          return pods().equals(List.of(pods))
              && db().integer("status", "readyReplicas").orElse(0L) == pods.length;
        });
  }

  @Test
  void createsAndDeletesPodsInOrder() {
    create("v1", 3, "ordinals: {start: 1}");
    awaitPods("db-1 v1");
    cluster.remains("one pod until it is ready", () -> pods().size() == 1);
    ObjectValue pod = cluster.get(PODS, "db-1");
    assertThat(pod.text("metadata", "generateName")).contains("db-");
    assertThat(pod.text("spec", "hostname")).contains("db-1");
    assertThat(pod.text("spec", "subdomain")).contains("data");
    assertThat(Pod.of(pod).label("statefulset.kubernetes.io/pod-name")).contains("db-1");
    assertThat(Pod.of(pod).label("apps.kubernetes.io/pod-index")).contains("1");
    awaitRunning("db-1 v1", "db-2 v1", "db-3 v1");

    cluster.delete(PODS, "db-1", "gracePeriodSeconds: 0");
    eventually("it is replaced", () -> pods().size() == 3);
    change("spec: {replicas: 1}");
    cluster.remains("no others are deleted until it is ready", () -> pods().size() == 3);
    awaitRunning("db-1 v1");
    String version = db().text("metadata", "resourceVersion").orElseThrow();
    cluster.remains(
        "nothing is written",
        () -> db().text("metadata", "resourceVersion").equals(Optional.of(version)));
  }

  @Test
  void replacesPodsFromTheLastToThePartition() {
    create("v1", 3, "");
    awaitRunning("db-0 v1", "db-1 v1", "db-2 v1");
    change("spec: {updateStrategy: {rollingUpdate: {partition: 1}}}");
    setImage("v2");
    awaitPods("db-0 v1", "db-1 v1", "db-2 v2");
    cluster.remains("the next waits until it is ready", () -> pods().contains("db-1 v1"));
    awaitRunning("db-0 v1", "db-1 v2", "db-2 v2");
    assertThat(db().integer("status", "updatedReplicas")).contains(2L);
    assertThat(db().text("status", "currentRevision"))
        .isNotEqualTo(db().text("status", "updateRevision"));

    cluster.delete(PODS, "db-0", "gracePeriodSeconds: 0");
    awaitRunning("db-0 v1", "db-1 v2", "db-2 v2");
    change("spec: {updateStrategy: {rollingUpdate: {partition: 0}}}");
    awaitRunning("db-0 v2", "db-1 v2", "db-2 v2");
    eventually(
        "the update is complete",
        () -> db().text("status", "currentRevision").equals(db().text("status", "updateRevision")));
  }

  @Test
  void rollsBackToAnEarlierRevision() {
    create("v1", 1, "revisionHistoryLimit: 1");
    awaitRunning("db-0 v1");
    Optional<String> first = db().text("status", "currentRevision");
    for (String image : List.of("v2", "v1")) {
      setImage(image);
      awaitRunning("db-0 " + image);
    }
    eventually("it is current", () -> db().text("status", "currentRevision").equals(first));
    assertThat(cluster.get(REVISIONS, first.orElseThrow()).integer("revision")).contains(3L);
    setImage("v3");
    awaitRunning("db-0 v3");
    eventually(
        "one revision is kept besides the current one",
        () ->
            cluster.list(REVISIONS).stream()
                .map(revision -> revision.integer("revision").orElseThrow())
                .sorted()
                .toList()
                .equals(List.of(3L, 4L)));
  }

  @Test
  void countsRevisionsWhoseNameIsTaken() {
    create("v1", 0, "");
    eventually("there is a revision", () -> db().text("status", "updateRevision").isPresent());
    String name = db().text("status", "updateRevision").orElseThrow();
    cluster.delete(SETS, "db", "");
    cluster.delete(REVISIONS, name, "");
    cluster.create(
        REVISIONS, "{metadata: {name: %s}, revision: 7, data: {spec: {}}}".formatted(name));
    create("v1", 0, "");
    eventually(
        "the collision is counted",
        () -> db().integer("status", "collisionCount").equals(Optional.of(1L)));
    assertThat(db().text("status", "updateRevision")).isNotEqualTo(Optional.of(name));
  }

  @Test
  void createsAllPodsAtOnceIfTheyAreParallel() {
    create("v1", 4, "podManagementPolicy: Parallel");
    awaitPods("db-0 v1", "db-1 v1", "db-2 v1", "db-3 v1");
    change("spec: {replicas: 1}");
    awaitPods("db-0 v1");
  }

  @Test
  void anyNumberOfPodsBeginsWithTheFirst() {
    create("v1", Integer.MAX_VALUE, "ordinals: {start: 7}");
    awaitPods("db-7 v1");
    awaitRunningFirst("db-7");
    awaitPods("db-7 v1", "db-8 v1");
  }

  private static void awaitRunningFirst(String pod) {
    cluster.runPod(pod);
    eventually("it is ready", () -> db().integer("status", "readyReplicas").isPresent());
  }

  @Test
  void onDeleteStrategyWaitsForUsersToDeletePods() {
    create("v1", 2, "updateStrategy: {type: OnDelete}");
    awaitRunning("db-0 v1", "db-1 v1");
    setImage("v2");
    cluster.remains("the old pods", () -> pods().equals(List.of("db-0 v1", "db-1 v1")));
    cluster.delete(PODS, "db-0", "gracePeriodSeconds: 0");
    awaitRunning("db-0 v2", "db-1 v1");
  }

  @Test
  void replacesPodsThatHaveEnded() {
    create("v1", 1, "");
    awaitPods("db-0 v1");
    String uid = Pod.of(cluster.get(PODS, "db-0")).uid();
    cluster.patch(PODS, "db-0", "status", "status: {phase: Failed}");
    eventually(
        "there is another",
        () -> cluster.find(PODS, "db-0").filter(pod -> !Pod.of(pod).uid().equals(uid)).isPresent());
  }

  @Test
  void waitsUntilPodsAreAvailable() {
    create("v1", 2, "minReadySeconds: 600");
    awaitPods("db-0 v1");
    cluster.patch(
        PODS,
        "db-0",
        "status",
        """
            status:
              phase: Running
              conditions: [{type: Ready, status: "True", lastTransitionTime: "%s"}]
            """
            .formatted(cluster.now().truncatedTo(ChronoUnit.SECONDS)));
    eventually(
        "it is ready", () -> db().integer("status", "readyReplicas").equals(Optional.of(1L)));
    assertThat(db().integer("status", "availableReplicas")).contains(0L);
    cluster.advance(Duration.ofMinutes(10));
    awaitPods("db-0 v1", "db-1 v1");
    assertThat(db().integer("status", "availableReplicas")).contains(1L);
  }

  private static final String CLAIMS =
      """
      volumeClaimTemplates:
      - metadata: {name: disk, labels: {tier: fast}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """;

  @Test
  void keepsTheClaimsOfPods() {
    create("v1", 2, CLAIMS);
    awaitRunning("db-0 v1", "db-1 v1");
    assertThat(claims()).containsExactly("disk-db-0", "disk-db-1");
    ObjectValue claim = cluster.get(PVCS, "disk-db-0");
    assertThat(AnyObject.of(claim).labels().keySet()).containsExactlyInAnyOrder("tier", "app");
    assertThat(AnyObject.of(claim).metadata().ownerReferences()).isEmpty();
    assertThat(
            cluster.get(PODS, "db-0").items("spec", "volumes").stream()
                .map(volume -> ((ObjectValue) volume).text("persistentVolumeClaim", "claimName"))
                .toList())
        .contains(Optional.of("disk-db-0"));
    change("spec: {replicas: 1}");
    awaitPods("db-0 v1");
    cluster.remains("both claims", () -> claims().size() == 2);
  }

  @Test
  void givesClaimsTheOwnersWithWhichTheyAreDeleted() {
    ObjectValue set =
        create(
            "v1",
            2,
            CLAIMS
                + "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled:"
                + " Delete}");
    awaitRunning("db-0 v1", "db-1 v1");
    assertThat(ownersOf("disk-db-1")).containsExactly("db");
    assertThat(
            AnyObject.of(cluster.get(PVCS, "disk-db-1"))
                .metadata()
                .ownerReferences()
                .getFirst()
                .uid())
        .isEqualTo(AnyObject.of(set).uid());
    change("spec: {replicas: 1}");
    awaitPods("db-0 v1");
    assertThat(ownersOf("disk-db-1")).as("it is deleted with its pod").containsExactly("db-1");
    change("spec: {replicas: 2}");
    cluster.remains("the new pod waits for that", () -> pods().size() == 1);
    cluster.patch(PVCS, "disk-db-1", "", "metadata: {labels: {app: null}}");
    cluster.delete(PVCS, "disk-db-1", "");
    awaitRunning("db-0 v1", "db-1 v1");
    assertThat(ownersOf("disk-db-1")).containsExactly("db");
  }

  @Test
  void aTerminatingPodKeepsOwningItsClaimWhenItsOrdinalReturns() {
    create("v1", 1, CLAIMS + "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}");
    awaitRunning("db-0 v1");
    cluster.patch(PODS, "db-0", "", "metadata: {finalizers: [example.com/a]}");
    try {
      change("spec: {replicas: 0}");
      eventually("the pod terminates", () -> Pod.of(cluster.get(PODS, "db-0")).isBeingDeleted());
      change("spec: {replicas: 1}");
      eventually(
          "the controller has seen the change",
          () -> db().integer("status", "observedGeneration").orElse(0L) == 3);

      assertThat(ownersOf("disk-db-0")).containsExactly("db-0");
    } finally {
      cluster.delete(SETS, "db", "");
      cluster.patch(PODS, "db-0", "", "metadata: {finalizers: null}");
    }
  }

  private static List<String> ownersOf(String claim) {
    return AnyObject.of(cluster.get(PVCS, claim)).metadata().ownerReferences().stream()
        .map(OwnerReference::name)
        .toList();
  }

  @Test
  void adoptsOnlyPodsWithItsName() {
    for (String name : List.of("db-0", "db-x", "other-1")) {
      cluster.create(
          PODS,
          """
              metadata: {name: %s, labels: {app: db}}
              spec: {containers: [{name: main, image: v1}]}
              """
              .formatted(name));
    }
    create("v1", 1, "");
    assertThat(Pod.of(cluster.get(PODS, "db-0")).labels().keySet()).containsExactly("app");
    cluster.runPod("db-0");
    eventually(
        "its pod is adopted and labeled",
        () ->
            Pod.of(cluster.get(PODS, "db-0"))
                .labels()
                .containsKey("statefulset.kubernetes.io/pod-name"));
    assertThat(Pod.of(cluster.get(PODS, "db-x")).controllerRef()).isEmpty();
    assertThat(Pod.of(cluster.get(PODS, "other-1")).controllerRef()).isEmpty();
  }

  @Test
  void doesNotSpreadAStuckRolloutWithoutAPartition() {
    create("v1", 3, "updateStrategy: {type: RollingUpdate}");
    awaitRunning("db-0 v1", "db-1 v1", "db-2 v1");
    setImage("v2");
    assertThat(pods()).containsExactly("db-0 v1", "db-1 v1", "db-2 v2");

    cluster.delete(PODS, "db-0", "gracePeriodSeconds: 0");
    assertThat(pods()).containsExactly("db-0 v1", "db-1 v1", "db-2 v2");
    awaitRunning("db-0 v2", "db-1 v2", "db-2 v2");
  }

  @ParameterizedTest
  @CsvSource({"db-0, v2, v1", "db-1, v1, v2"})
  void aParallelRolloutWithoutAPartitionReplacesALostPodOnce(
      String lost, String firstImage, String secondImage) {
    create("v1", 3, "updateStrategy: {type: RollingUpdate}\npodManagementPolicy: Parallel");
    awaitRunning("db-0 v1", "db-1 v1", "db-2 v1");
    setImage("v2");

    cluster.delete(PODS, lost, "gracePeriodSeconds: 0");

    assertThat(pods()).containsExactly("db-0 " + firstImage, "db-1 " + secondImage, "db-2 v2");
    awaitRunning("db-0 v2", "db-1 v2", "db-2 v2");
  }

  @Test
  void recreatesADeletedRevision() {
    create("v1", 0, "");
    String name = db().text("status", "updateRevision").orElseThrow();
    cluster.delete(REVISIONS, name, "");
    assertThat(cluster.list(REVISIONS))
        .map(AnyObject::of)
        .map(AnyObject::name)
        .containsExactly(name);
  }

  @Test
  void keepsAllRevisionsIfTheLimitIsNegative() {
    create("v1", 0, "revisionHistoryLimit: -1");
    setImage("v2");
    setImage("v3");
    assertThat(cluster.list(REVISIONS)).hasSize(3);
  }

  @Test
  void createsClaimsInTheNamespaceOfTheSet() {
    create("v1", 1, CLAIMS.replace("name: disk", "name: disk, namespace: other"));
    assertThat(claims()).containsExactly("disk-db-0");
    assertThat(pods()).containsExactly("db-0 v1");
  }

  @Test
  void reportsAClaimThatAlreadyHasAnotherController() {
    cluster.create(
        PVCS,
        """
            metadata:
              name: disk-db-0
              ownerReferences: [{apiVersion: v1, kind: Secret, name: a, uid: a, controller: true}]
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """);
    create("v1", 1, CLAIMS + "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}");
    eventually(
        "the conflict is reported",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(event -> event.hasTextAt("ConflictingController", "reason")));
    assertThat(ownersOf("disk-db-0")).containsExactly("a");
  }

  private static void awaitEvent(String prefix) {
    eventually(
        "an Event starts with " + prefix,
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .filter(event -> event.hasTextAt(AnyObject.of(db()).uid(), "involvedObject", "uid"))
                .anyMatch(event -> event.text("message").orElse("").startsWith(prefix)));
  }

  @Test
  void reportsANewRetentionPolicyAsAnUpdateOfThePod() {
    create("v1", 1, CLAIMS);
    awaitRunning("db-0 v1");
    change("spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}");
    awaitEvent("Update Pod db-0 in StatefulSet db successful");
  }

  @Test
  void keepsConditionsOfOtherClients() {
    create("v1", 0, "");
    cluster.patch(SETS, "db", "status", "status: {conditions: [{type: A, status: 'True'}]}");
    assertThat(db().items("status", "conditions")).hasSize(1);
  }

  @Test
  void createsOtherClaimsAndDeletesOldRevisionsIfAClaimIsRejected() {
    String rejected =
        CLAIMS.replace("volumeClaimTemplates:\n", "").replace("disk", "bad").replace("fast", "a b");
    create(
        "v1",
        0,
        "revisionHistoryLimit: 0\n" + CLAIMS.replace("Templates:\n", "Templates:\n" + rejected));
    change("spec: {replicas: 1, template: {spec: {containers: [{name: main, image: v2}]}}}");
    awaitEvent("Create Pod db-0 in StatefulSet db failed error: failed to create PVC bad-db-0: ");
    assertThat(claims()).containsExactly("disk-db-0");
    setImage("v3");
    assertThat(cluster.list(REVISIONS))
        .extracting(revision -> revision.integer("revision").orElseThrow())
        .containsExactlyInAnyOrder(1L, 3L);
  }

  @Test
  void aNewRetentionPolicyWaitsUntilARunningPodIsReady() {
    create("v1", 1, CLAIMS);
    cluster.patch(PODS, "db-0", "status", "status: {phase: Running}");
    change("spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}");
    assertThat(ownersOf("disk-db-0")).isEmpty();

    cluster.runPod("db-0");
    assertThat(ownersOf("disk-db-0")).containsExactly("db");
  }

  @Test
  void aNewRetentionPolicyAppliesToAPendingPod() {
    create("v1", 1, CLAIMS);
    change("spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}");
    assertThat(ownersOf("disk-db-0")).containsExactly("db");
  }

  @Test
  void countsPodsDuringItsDeletionWithoutCreatingARevision() {
    create("v1", 1, "");
    String revision = db().text("status", "updateRevision").orElseThrow();
    cluster.delete(SETS, "db", "propagationPolicy: Foreground");
    cluster.delete(REVISIONS, revision, "");
    cluster.delete(PODS, "db-0", "gracePeriodSeconds: 0");

    ObjectValue set = db();
    change("metadata: {finalizers: null}");
    assertThat(set.integer("status", "replicas")).contains(0L);
    assertThat(set.text("status", "updateRevision")).contains(revision);
    assertThat(cluster.list(REVISIONS)).isEmpty();
  }

  @Test
  void takesOverAFreedNameAtItsNextRetry() {
    cluster.create(PODS, "{metadata: {name: db-0}, spec: {containers: [{name: c, image: other}]}}");
    create("v1", 1, "");
    cluster.advance(Duration.ofMinutes(3));

    cluster.delete(PODS, "db-0", "gracePeriodSeconds: 0");
    assertThat(pods()).isEmpty();

    cluster.advance(Duration.ofMinutes(1));
    assertThat(pods()).containsExactly("db-0 v1");
  }

  @Test
  void replacesPodsWhenTheNotationOfAQuantityChanges() {
    String limit = "v1, resources: {limits: {memory: '%s'}}";
    create(limit.formatted("1Gi"), 1, "");
    awaitRunning("db-0 v1");
    String uid = Pod.of(cluster.get(PODS, "db-0")).uid();

    setImage(limit.formatted("1024Mi"));
    assertThat(cluster.list(REVISIONS)).as("the API server writes 1024Mi as 1Gi").hasSize(1);

    setImage(limit.formatted("1073741824"));
    assertThat(cluster.list(REVISIONS)).hasSize(2);
    assertThat(Pod.of(cluster.get(PODS, "db-0")).uid()).isNotEqualTo(uid);
  }

  @Test
  void aPodWithLeadingZerosTakesAnOrdinalAndBlocksTheNextOnes() {
    cluster.create(
        PODS,
        "{metadata: {name: db-00, labels: {app: db}}, spec: {containers: [{name: c, image: v1}]}}");
    cluster.runPod("db-00");

    create("v1", 2, "");

    awaitEvent("Update Pod db-0 in StatefulSet db failed error: ");
    assertThat(pods()).containsExactly("db-00 v1");
    change("spec: {replicas: 0}");
    awaitPods();
  }
}

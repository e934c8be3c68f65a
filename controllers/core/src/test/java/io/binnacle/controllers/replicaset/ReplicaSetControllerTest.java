package io.binnacle.controllers.replicaset;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.Timestamps;
import io.binnacle.controllers.common.workload.PodControl;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ReplicationController;
import io.binnacle.views.meta.v1.Condition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaSetControllerTest {
  private static final GroupVersionResource PODS = Pod.TYPE.resource();
  private static final GroupVersionResource REPLICA_SETS = ReplicaSet.TYPE.resource();
  private static final GroupVersionResource CONTROLLERS = ReplicationController.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(directory, "replicaset-controller", "replicationcontroller-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource : List.of(REPLICA_SETS, CONTROLLERS, PODS)) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0"));
    }
    eventually("no pods are left", () -> cluster.list(PODS).isEmpty());
  }

  private static ObjectValue create(String name, int replicas) {
    return cluster.create(
        REPLICA_SETS,
        """
        metadata: {name: %s}
        spec:
          replicas: %d
          selector: {matchLabels: {app: %s}}
          template:
            metadata: {labels: {app: %s}}
            spec: {containers: [{name: main, image: none}]}
        """
            .formatted(name, replicas, name, name));
  }

  private static List<ObjectValue> pods() {
    return cluster.list(PODS);
  }

  private static Optional<Long> status(String name, String field) {
    return cluster.get(REPLICA_SETS, name).integer("status", field);
  }

  @Test
  void everyReplicaSetGetsItsTurn() {
    List<String> names = IntStream.range(0, 30).mapToObj(i -> "web-" + i).toList();
    cluster.withoutWaiting(() -> names.parallelStream().forEach(name -> create(name, 4)));
    for (String name : names) {
      eventually(name + " has its pods", () -> status(name, "replicas").equals(Optional.of(4L)));
      assertThat(status(name, "observedGeneration")).contains(1L);
    }
    assertThat(pods()).hasSize(4 * names.size());
  }

  @Test
  void keepsTheNumberOfPods() {
    ObjectValue owner = create("web", 3);
    eventually("three pods exist", () -> pods().size() == 3);
    assertThat(pods())
        .allSatisfy(
            pod -> {
              assertThat(Pod.of(pod).name()).matches("web-[a-z0-9]{5}");
              assertThat(Pod.of(pod).controllerRef().orElseThrow().uid())
                  .isEqualTo(AnyObject.of(owner).uid());
            });
    eventually("the status counts them", () -> status("web", "replicas").equals(Optional.of(3L)));
    assertThat(status("web", "readyReplicas")).isEmpty();

    String ready = Pod.of(pods().get(1)).name();
    cluster.runPod(ready);
    eventually("one is ready", () -> status("web", "readyReplicas").equals(Optional.of(1L)));
    assertThat(status("web", "availableReplicas")).contains(1L);

    cluster.delete(PODS, Pod.of(pods().getFirst()).name(), "gracePeriodSeconds: 0");
    eventually("a deleted pod is replaced", () -> pods().size() == 3);

    cluster.patch(REPLICA_SETS, "web", "", "spec: {replicas: 1}");
    eventually("the surplus is deleted", () -> pods().size() == 1);
    assertThat(pods())
        .as("the ready pod is kept")
        .map(AnyObject::of)
        .map(AnyObject::name)
        .contains(ready);
    cluster.remains("one pod", () -> pods().size() == 1);
  }

  @Test
  void createsNoPodTwice() {
    cluster.withoutWaiting(
        () -> {
          create("many", 60);
          eventually("sixty pods exist", () -> pods().size() >= 60);
          cluster.remains("sixty pods", () -> pods().size() == 60);
        });
    eventually("the status counts them", () -> status("many", "replicas").equals(Optional.of(60L)));
  }

  @Test
  void adoptsAndReleasesPodsByTheirLabels() {
    ObjectValue orphan =
        cluster.create(
            PODS,
            """
            metadata: {name: orphan, labels: {app: web}}
            spec: {containers: [{name: main, image: none}]}
            """);
    assertThat(AnyObject.of(orphan).controllerRef()).isEmpty();
    create("web", 1);
    eventually(
        "the pod is adopted",
        () -> Pod.of(cluster.get(PODS, "orphan")).controllerRef().isPresent());
    cluster.remains("one pod", () -> pods().size() == 1);

    cluster.patch(PODS, "orphan", "", "metadata: {labels: {app: other}}");
    eventually("it is replaced", () -> pods().size() == 2);
    eventually(
        "it is released", () -> Pod.of(cluster.get(PODS, "orphan")).controllerRef().isEmpty());
  }

  @Test
  void leavesPodsInOtherNamespacesAlone() throws Exception {
    GroupVersionResource namespaces = GroupVersionResource.core("namespaces");
    cluster.create(namespaces, "metadata: {name: other}");
    ObjectValue owner = create("web", 1);
    cluster.create(
        PODS,
        """
            metadata:
              name: stranger
              namespace: other
              labels: {app: web}
              ownerReferences:
              - {apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: %s, controller: true}
            spec: {containers: [{name: main, image: none}]}
            """
            .formatted(AnyObject.of(owner).uid()));
    eventually("one pod exists here", () -> pods().size() == 1);
    cluster.patch(REPLICA_SETS, "web", "", "spec: {replicas: 0}");
    eventually("it is deleted", () -> pods().isEmpty());
    ObjectKey stranger = new ObjectKey("other", "stranger");
    assertThat(cluster.client().fetch(PODS, stranger, ""))
        .hasValueSatisfying(pod -> assertThat(Pod.of(pod).isBeingDeleted()).isFalse());
  }

  @Test
  void doesNotAdoptPodsThatHaveEnded() {
    cluster.create(
        PODS,
        """
            metadata: {name: done, labels: {app: web}}
            spec: {containers: [{name: main, image: none}]}
            """);
    cluster.patch(PODS, "done", "status", "status: {phase: Succeeded}");
    create("web", 1);
    eventually("there is another pod", () -> pods().size() == 2);
    eventually("the status counts it", () -> status("web", "replicas").equals(Optional.of(1L)));
    assertThat(Pod.of(cluster.get(PODS, "done")).controllerRef()).isEmpty();
  }

  @Test
  void sparesALaterPodWithTheSameName() throws Exception {
    String yaml = "{metadata: {name: again}, spec: {containers: [{name: main, image: none}]}}";
    ObjectValue first = cluster.create(PODS, yaml);
    cluster.delete(PODS, "again", "gracePeriodSeconds: 0");
    ObjectValue second = cluster.create(PODS, yaml);
    new PodControl(new TypedClient(cluster.client()), Pod.of(second)).delete(Pod.of(first));
    assertThat(Pod.of(cluster.get(PODS, "again")).uid()).isEqualTo(AnyObject.of(second).uid());
  }

  @Test
  void reportsWhyPodsCannotBeCreated() {
    GroupVersionResource quotas = GroupVersionResource.core("resourcequotas");
    cluster.create(quotas, "{metadata: {name: none}, spec: {hard: {pods: 0}}}");
    cluster.patch(quotas, "none", "status", "status: {hard: {pods: 0}, used: {pods: 0}}");
    create("web", 2);
    eventually(
        "the condition says why",
        () ->
            Conditions.find(AnyObject.of(cluster.get(REPLICA_SETS, "web")), "ReplicaFailure")
                .filter(
                    condition ->
                        condition.reason().equals("FailedCreate")
                            && condition
                                .json()
                                .text("message")
                                .orElse("")
                                .contains("exceeded quota: none"))
                .isPresent());
    cluster.delete(quotas, "none", "");
    eventually("pods are created in the end", () -> pods().size() == 2);
    eventually(
        "the condition is removed",
        () -> !Conditions.isTrue(AnyObject.of(cluster.get(REPLICA_SETS, "web")), "ReplicaFailure"));
  }

  @Test
  void replicationControllersDoTheSame() {
    cluster.create(
        CONTROLLERS,
        """
            metadata: {name: old}
            spec:
              replicas: 2
              selector: {app: old}
              template:
                metadata: {labels: {app: old}}
                spec: {containers: [{name: main, image: none}]}
            """);
    eventually("two pods exist", () -> pods().size() == 2);
    eventually(
        "the status counts them",
        () ->
            cluster.get(CONTROLLERS, "old").integer("status", "replicas").equals(Optional.of(2L)));
  }

  @Test
  void countsAvailablePodsOnTimeWhileNewPodsAreRejected() {
    create("web", 1);
    String status =
        "status: {phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: '%s'}]}"
            .formatted(Timestamps.seconds(cluster.now()));
    cluster.patch(PODS, Pod.of(pods().getFirst()).name(), "status", status);
    cluster.patch(
        REPLICA_SETS,
        "web",
        "",
        "spec: {replicas: 2, minReadySeconds: 90, template: {spec: {priorityClassName: no-such}}}");
    assertThat(status("web", "availableReplicas")).isEmpty();
    cluster.advance(Duration.ofSeconds(91));
    assertThat(pods()).hasSize(1);
    assertThat(status("web", "availableReplicas")).contains(1L);
  }

  @Test
  void createsNoPodsWithoutLabels() {
    cluster.create(
        REPLICA_SETS,
        """
            metadata: {name: bare}
            spec:
              selector: {matchExpressions: [{key: app, operator: DoesNotExist}]}
              template: {spec: {containers: [{name: main, image: none}]}}
            """);

    assertThat(pods()).isEmpty();
    assertThat(Conditions.find(AnyObject.of(cluster.get(REPLICA_SETS, "bare")), "ReplicaFailure"))
        .map(Condition::message)
        .contains("unable to create pods, no labels");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "'' # a1 a2",
        "{apiVersion: apps/v1, kind: Deployment, name: d, uid: d, controller: true} # a2 b"
      })
  void spreadsPodsOverNodesOnlyForADeployment(String controller, String kept) {
    Map.of("a1", 1, "a2", 0, "b", 2)
        .forEach(
            (name, restarts) -> {
              cluster.create(
                  PODS,
                  """
                      metadata: {name: %s, labels: {app: web}}
                      spec: {nodeName: %s, containers: [{name: main, image: none}]}
                      """
                      .formatted(name, name.charAt(0)));
              String status =
                  "status: {containerStatuses: [{name: main, restartCount: %d}]}"
                      .formatted(restarts);
              cluster.patch(PODS, name, "status", status);
            });
    create("web", 3);

    String change =
        "{metadata: {ownerReferences: [%s]}, spec: {replicas: 2}}".formatted(controller);
    cluster.patch(REPLICA_SETS, "web", "", change);

    assertThat(pods())
        .map(Pod::of)
        .filteredOn(Pods::isActive)
        .map(Pod::name)
        .containsExactly(kept.split(" "));
  }
}

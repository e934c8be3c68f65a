package io.binnacle.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.DeploymentStatus;
import io.binnacle.views.apps.v1.ReplicaSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The deployment wants 3 pods and makes progress or not within 10 seconds. It has last made
/// progress at 00:00:00.
class RolloutStatusTest {
  private static Deployment deployment(String status, String reason, String numbers) {
    return Deployment.of(
        TestCluster.parse(
            """
        metadata: {name: web, generation: 2}
        spec: {replicas: 3, progressDeadlineSeconds: 10}
        status:
          %s
          conditions:
          - type: Progressing
            status: "%s"
            reason: %s
            lastUpdateTime: "2020-01-01T00:00:00Z"
            lastTransitionTime: "2020-01-01T00:00:00Z"
        """
                .formatted(numbers, status, reason)));
  }

  private static ReplicaSet replicaSet(String name, int replicas, int available) {
    return ReplicaSet.of(
        TestCluster.parse(
            """
        metadata: {name: %s, uid: %s}
        spec: {replicas: %d}
        status:
          {replicas: %d, readyReplicas: %d, availableReplicas: %d, terminatingReplicas: 1}
        """
                .formatted(name, name, replicas, replicas, available, available)));
  }

  private static Instant at(int second) {
    return Instant.parse("2020-01-01T00:00:00Z").plusSeconds(second);
  }

  @ParameterizedTest
  @CsvSource({
    // second, status and reason before, old pods, new pods, available ones; status, reason, since
    "5,  True,    ReplicaSetUpdated,        1, 2, 2, True,  ReplicaSetUpdated,        5, 0",
    "5,  False,   ProgressDeadlineExceeded, 1, 2, 2, True,  ReplicaSetUpdated,        5, 5",
    "5,  Unknown, DeploymentResumed,        0, 3, 3, True,  NewReplicaSetAvailable,   5, 5",
    "5,  True,    ReplicaSetUpdated,        0, 3, 3, True,  NewReplicaSetAvailable,   5, 0",
    "5,  True,    NewReplicaSetCreated,     2, 1, 0, True,  NewReplicaSetCreated,     0, 0",
    "10, True,    NewReplicaSetCreated,     2, 1, 0, True,  NewReplicaSetCreated,     0, 0",
    "11, True,    NewReplicaSetCreated,     2, 1, 0, False, ProgressDeadlineExceeded, 11, 11",
    "30, False,   ProgressDeadlineExceeded, 2, 1, 0, False, ProgressDeadlineExceeded, 0, 0",
    // Pods that fail after the rollout are no lack of progress.
    "30, True,    NewReplicaSetAvailable,   0, 3, 0, True,  NewReplicaSetAvailable,   0, 0",
  })
  void reportsTheProgressOfARollout(
      int second,
      String statusBefore,
      String reasonBefore,
      int old,
      int current,
      int available,
      String status,
      String reason,
      int updated,
      int changed) {
    Deployment before = deployment(statusBefore, reasonBefore, "replicas: 3\n  updatedReplicas: 1");
    ReplicaSets replicaSets =
        new ReplicaSets(
            Optional.of(replicaSet("new", current, available)), List.of(replicaSet("old", old, 0)));
    Deployment after =
        new RolloutStatus(replicaSets, KubernetesRelease.DEFAULT.defaults(), at(second))
            .withCountsAndConditions(before);
    ObjectValue condition = Conditions.find(after, "Progressing").orElseThrow().json();
    assertThat(condition.text("status")).contains(status);
    assertThat(condition.text("reason")).contains(reason);
    assertThat(condition.text("lastUpdateTime")).contains(at(updated).toString());
    assertThat(condition.text("lastTransitionTime")).contains(at(changed).toString());
  }

  @Test
  void timesOutOnlyAnUnfinishedRollout() {
    String numbers = "replicas: 3";
    assertThat(RolloutStatus.progressTimeout(deployment("True", "ReplicaSetUpdated", numbers)))
        .contains(at(10));
    for (String settled : List.of("NewReplicaSetAvailable", "ProgressDeadlineExceeded")) {
      assertThat(RolloutStatus.progressTimeout(deployment("True", settled, numbers))).isEmpty();
    }
    String complete =
        "{replicas: 3, updatedReplicas: 3, availableReplicas: 3, observedGeneration: 2}";
    Deployment done =
        deployment("True", "ReplicaSetUpdated", "x: 0")
            .withStatus(DeploymentStatus.of(TestCluster.parse(complete)));
    assertThat(RolloutStatus.progressTimeout(done)).isEmpty();
  }

  @Test
  void addsUpTheNumbersOfTheReplicaSets() {
    ReplicaSets replicaSets =
        new ReplicaSets(Optional.of(replicaSet("new", 2, 1)), List.of(replicaSet("old", 2, 2)));
    ObjectValue status =
        new RolloutStatus(replicaSets, KubernetesRelease.DEFAULT.defaults(), at(0))
            .withCounts(deployment("True", "ReplicaSetUpdated", "collisionCount: 4"))
            .status()
            .json();
    assertThat(status.without("conditions"))
        .isEqualTo(
            TestCluster.parse(
                """
                {observedGeneration: 2, replicas: 4, updatedReplicas: 2, readyReplicas: 3,
                 availableReplicas: 3, unavailableReplicas: 1, terminatingReplicas: 2,
                 collisionCount: 4}
                """));
  }
}

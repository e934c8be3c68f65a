package io.binnacle.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.deployment.ScalePlan.Resize;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalePlanTest {
  private static final String CURRENT = "v9";

  private static RolloutLimits spec(int replicas, String maxSurge, String maxUnavailable) {
    return RolloutLimits.of(
        Deployment.of(
            TestCluster.parse(
                """
            spec:
              replicas: %d
              strategy:
                type: RollingUpdate
                rollingUpdate: {maxSurge: %s, maxUnavailable: %s}
            """
                    .formatted(replicas, maxSurge, maxUnavailable))));
  }

  private static ReplicaSet replicaSet(String name, int age, int replicas, int available) {
    return ReplicaSet.of(
        TestCluster.parse(
            """
        metadata: {name: %s, uid: %s, creationTimestamp: "2020-01-0%dT00:00:00Z"}
        spec: {replicas: %d}
        status: {availableReplicas: %d}
        """
                .formatted(name, name, age, replicas, available)));
  }

  /// Returns the sizes after a plan: first those of the old ReplicaSets, then the current one.
  private static String sizes(ReplicaSets replicaSets, List<Resize> plan) {
    Map<String, Integer> sizes = new TreeMap<>();
    replicaSets.all().forEach(set -> sizes.put(set.name(), ReplicaSets.size(set)));
    plan.forEach(resize -> sizes.put(resize.replicaSet().name(), resize.size()));
    return String.join(" ", sizes.values().stream().map(String::valueOf).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "10, 0, 10, 0, 0",
    "10, 2, 10, 0, 2",
    "10, 2, 5, 0, 7",
    "10, 2, 10, 2, 2",
    "10, 2, 2, 11, 10",
    "10, 2147483647, 10, 0, 10",
    "4, 25%, 4, 0, 1",
    "3, 10%, 3, 0, 1",
  })
  void theCurrentOneGrowsAsTheSurgeAllows(
      int replicas, String maxSurge, int old, int current, int expected) {
    ReplicaSets replicaSets =
        new ReplicaSets(
            Optional.of(replicaSet(CURRENT, 2, current, 0)), List.of(replicaSet("v1", 1, old, 0)));
    assertThat(new ScalePlan(spec(replicas, maxSurge, "0"), replicaSets, 0).currentSize())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // Without surge, the percentage of 1 pod must not stop the rollout.
    "10, 0, 10, 10, 0, 0, 9",
    "10, 2, 10, 10, 0, 0, 8",
    "10, 2, 10, 8, 0, 0, 8",
    "10, 2, 10, 9, 0, 0, 8",
    "10, 2, 8, 8, 2, 0, 8",
    "10, 2, 8, 8, 2, 2, 6",
    "10, 2, 10, 1, 0, 0, 8",
    // Three pods are still available, but one of them will be deleted.
    "3, 1, 2, 3, 1, 0, 2",
    "10, 25%, 10, 10, 0, 0, 8",
  })
  void theOldOnesShrinkAsFarAsEnoughPodsRemain(
      int replicas,
      String maxUnavailable,
      int old,
      int oldAvailable,
      int current,
      int currentAvailable,
      int expected) {
    ReplicaSets replicaSets =
        new ReplicaSets(
            Optional.of(replicaSet(CURRENT, 2, current, currentAvailable)),
            List.of(replicaSet("v1", 1, old, oldAvailable)));
    List<Resize> plan =
        new ScalePlan(spec(replicas, "0", maxUnavailable), replicaSets, 0).scaledDownOld();
    assertThat(sizes(replicaSets, plan)).isEqualTo(expected + " " + current);
  }

  @Test
  void unavailableAndAvailablePodsAreRemovedInSeparateSteps() {
    ReplicaSets replicaSets =
        new ReplicaSets(
            Optional.of(replicaSet(CURRENT, 2, 0, 0)), List.of(replicaSet("v1", 1, 3, 1)));
    assertThat(new ScalePlan(spec(3, "0", "100%"), replicaSets, 0).scaledDownOld())
        .extracting(Resize::size)
        .containsExactly(1, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "10, 12, 0, 0, 10, 12",
    "10, 5, 0, 0, 10, 5",
    "5, 10, 0, 0, 3 2, 6 4",
    "5, 3, 0, 0, 3 2, 2 1",
    "9, 4, 0, 0, 1 8, 0 4",
    "7, 10, 0, 0, 2 3 2, 3 4 3",
    "13, 8, 0, 0, 3 8 2, 2 5 1",
    "3, 4, 0, 0, 1 1 1, 1 1 2",
    "3, 2, 0, 0, 1 1 1, 0 1 1",
    "6, 0, 0, 0, 1 2 3, 0 0 0",
    "6, 6, 0, 0, 0 0 0, 0 0 6",
    "10, 20, 2, 2, 6 6, 11 11",
    "10, 50, 3, 6, 8 5, 34 22",
    "2, 2, 1, 1, 1 2, 1 2",
  })
  void allKeepTheirProportionsWhenTheDeploymentIsScaled(
      int replicasBefore,
      int replicas,
      int surgeBefore,
      int surge,
      String sizesBefore,
      String expected) {
    RolloutLimits before = spec(replicasBefore, String.valueOf(surgeBefore), "1");
    List<ReplicaSet> all = new ArrayList<>();
    for (String size : sizesBefore.split(" ", -1)) {
      int number = all.size() + 1;
      all.add(
          Revisions.withReplicas(
              replicaSet("v" + number, number, Integer.parseInt(size), 0), before));
    }
    ReplicaSets replicaSets =
        new ReplicaSets(Optional.of(all.getLast()), all.subList(0, all.size() - 1));
    List<Resize> plan =
        new ScalePlan(spec(replicas, String.valueOf(surge), "1"), replicaSets, replicasBefore)
            .rescaled();
    assertThat(sizes(replicaSets, plan)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"4, 5, 2 2, 2 3", "10, 14, 3 7, 4 10", "0, 3, 0 0, 0 3"})
  void withoutACurrentOneTheNewestGrowsFirst(
      int replicasBefore, int replicas, String sizesBefore, String expected) {
    RolloutLimits before = spec(replicasBefore, "0", "1");
    String[] sizes = sizesBefore.split(" ", -1);
    ReplicaSets replicaSets =
        new ReplicaSets(
            Optional.empty(),
            List.of(
                Revisions.withReplicas(replicaSet("v1", 1, Integer.parseInt(sizes[0]), 0), before),
                Revisions.withReplicas(
                    replicaSet("v2", 2, Integer.parseInt(sizes[1]), 0), before)));
    List<Resize> plan =
        new ScalePlan(spec(replicas, "0", "1"), replicaSets, replicasBefore).rescaled();
    assertThat(sizes(replicaSets, plan)).isEqualTo(expected);
  }

  @Test
  void anEmptyReplicaSetIsLeftAloneWithoutReplicas() {
    ReplicaSets empty = new ReplicaSets(Optional.of(replicaSet(CURRENT, 1, 0, 0)), List.of());

    assertThat(new ScalePlan(spec(0, "1", "0"), empty, 0).rescaled()).isEmpty();
  }
}

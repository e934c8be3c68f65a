package io.binnacle.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.policy.v1.PodDisruptionBudget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetStatusTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:10:00Z");

  /// Columns: the rule, the pods that should exist and those that are ready; the healthy pods that
  /// the rule demands, and how many may be evicted.
  @ParameterizedTest
  @CsvSource({
    "minAvailable: 2,      3, 3, 2, 1",
    "minAvailable: 2,      3, 1, 2, 0",
    "minAvailable: 0,      0, 0, 0, 0",
    "minAvailable: 30%,   10, 9, 3, 6",
    "minAvailable: 28%,   10, 9, 3, 6",
    "minAvailable: 100%,   3, 3, 3, 0",
    "maxUnavailable: 1,    3, 3, 2, 1",
    "maxUnavailable: 5,    3, 3, 0, 3",
    "maxUnavailable: 10%,  3, 3, 2, 1",
    "maxUnavailable: 10%,  0, 0, 0, 0",
  })
  void countsPossibleDisruptions(
      String rule, int expected, int ready, long desired, long disruptions) {
    PodDisruptionBudget status =
        new BudgetStatus(budget(rule, ""), pods(ready), NOW).update(expected);
    assertThat(status.json().integer("status", "desiredHealthy")).contains(desired);
    assertThat(status.json().integer("status", "currentHealthy")).contains((long) ready);
    assertThat(status.json().integer("status", "disruptionsAllowed")).contains(disruptions);
    assertThat(Conditions.isTrue(status, "DisruptionAllowed")).isEqualTo(disruptions > 0);
  }

  @Test
  void waitsForEvictedPodsToBeDeleted() {
    PodDisruptionBudget budget =
        budget(
            "minAvailable: 1",
            "pod-0: 2030-01-01T00:09:00Z, pod-1: 2030-01-01T00:07:00Z, gone: 2030-01-01T00:09:00Z");
    BudgetStatus status = new BudgetStatus(budget, pods(3), NOW);
    PodDisruptionBudget updated = status.update(3);
    assertThat(updated.json().at("status", "disruptedPods"))
        .contains(TestCluster.parse("pod-0: 2030-01-01T00:09:00Z"));
    assertThat(updated.json().integer("status", "currentHealthy")).contains(2L);
    assertThat(status.notDeleted()).extracting(Pod::name).containsExactly("pod-1");
    assertThat(status.nextDeadline()).contains(Instant.parse("2030-01-01T00:11:00Z"));
  }

  @Test
  void changesNothingTwice() {
    PodDisruptionBudget updated =
        new BudgetStatus(budget("minAvailable: 1", ""), pods(2), NOW).update(2);
    assertThat(new BudgetStatus(updated, pods(2), NOW.plusSeconds(9)).update(2)).isEqualTo(updated);
  }

  private static PodDisruptionBudget budget(String rule, String disrupted) {
    return PodDisruptionBudget.of(
        TestCluster.parse(
            """
        metadata: {name: budget, generation: 1}
        spec: {%s}
        status: {disruptedPods: {%s}}
        """
                .formatted(rule, disrupted)));
  }

  private static List<Pod> pods(int count) {
    List<Pod> pods = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      pods.add(
          Pod.of(
              TestCluster.parse(
                  "{metadata: {name: pod-%d}, status: {conditions: [{type: Ready, status: \"True\"}]}}"
                      .formatted(i))));
    }
    return pods;
  }
}

package io.binnacle.controllers.scheduler.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.policy.v1.PodDisruptionBudget;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisruptionBudgetsTest {

  private static PodDisruptionBudget budget(String label, int allowed) {
    return PodDisruptionBudget.of(
        TestCluster.parse(
            "{spec: {selector: {matchLabels: {%s: x}}}, status: {disruptionsAllowed: %d}}"
                .formatted(label, allowed)));
  }

  private static PodInfo pod(String uid, String labels) {
    return PodInfo.of(
        Pod.of(TestCluster.parse("metadata: {uid: %s, labels: {%s}}".formatted(uid, labels))));
  }

  @ParameterizedTest
  @CsvSource({"1.36, first second", "1.37, first"})
  void aPodThatViolatesOneBudgetLeavesTheOthersAloneSince137(String version, String violating) {
    DisruptionBudgets budgets =
        new DisruptionBudgets(
            List.of(budget("a", 0), budget("b", 1)),
            KubernetesRelease.of(version).defaults().version());
    assertThat(budgets.violatedBy(List.of(pod("first", "a: x, b: x"), pod("second", "b: x"))))
        .containsExactlyInAnyOrder(violating.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"1.37, 0", "1.38, 1"})
  void anEmptySelectorProtectsAllPodsSince138(String version, int violations) {
    PodDisruptionBudget budget = PodDisruptionBudget.of(TestCluster.parse("spec: {selector: {}}"));
    DisruptionBudgets budgets =
        new DisruptionBudgets(List.of(budget), KubernetesRelease.of(version).version());

    assertThat(budgets.violatedBy(List.of(pod("first", "a: x")))).hasSize(violations);
  }
}

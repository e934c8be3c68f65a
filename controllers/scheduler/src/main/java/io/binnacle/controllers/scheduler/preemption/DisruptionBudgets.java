package io.binnacle.controllers.scheduler.preemption;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.policy.v1.PodDisruptionBudget;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The PodDisruptionBudgets. Preemption violates them only if it must.
final class DisruptionBudgets {
  private final List<Budget> budgets;

  /// Whether a pod that violates one budget takes nothing from the later ones.
  private final boolean stopsAtViolation;

  private record Budget(PodDisruptionBudget object, LabelSelector selector, int allowed) {
    boolean protects(PodInfo pod) {
      return object.namespace().equals(pod.namespace())
          && selector.matches(pod.labels())
          && !object.status().disruptedPods().containsKey(pod.key().name());
    }
  }

  DisruptionBudgets(List<PodDisruptionBudget> budgets, KubernetesVersion version) {
    boolean protectsAllIfEmpty = VersionChange.EMPTY_PDB_SELECTOR_PROTECTS.isIn(version);
    this.stopsAtViolation = VersionChange.FIRST_PDB_VIOLATION_ONLY.isIn(version);
    this.budgets =
        budgets.stream()
            .filter(
                budget -> protectsAllIfEmpty || !Selectors.of(budget.spec().selector()).isEmpty())
            .map(
                budget ->
                    new Budget(
                        budget,
                        Selectors.of(budget.spec().selector()),
                        budget.status().disruptionsAllowed()))
            .toList();
  }

  /// Returns the uids of the pods whose eviction violates a budget if all of `pods` are evicted in
  /// this order.
  Set<String> violatedBy(List<PodInfo> pods) {
    int[] allowed = budgets.stream().mapToInt(Budget::allowed).toArray();
    Set<String> violated = new HashSet<>();
    for (PodInfo pod : pods) {
      boolean isViolated = false;
      for (int i = 0; i < allowed.length && !(isViolated && stopsAtViolation); i++) {
        if (!pod.labels().isEmpty() && budgets.get(i).protects(pod)) {
          allowed[i]--;
          isViolated |= allowed[i] < 0;
        }
      }
      if (isViolated) {
        violated.add(pod.uid());
      }
    }
    return violated;
  }
}

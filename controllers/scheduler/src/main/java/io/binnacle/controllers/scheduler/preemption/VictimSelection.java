package io.binnacle.controllers.scheduler.preemption;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.Trial;
import io.binnacle.controllers.scheduler.framework.Victims;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Chooses the pods to evict from a node so that another pod can run there.
///
/// It first removes all pods with a lower priority, then adds each one again with which the waiting
/// pod still fits: first the pods whose PodDisruptionBudgets would be violated, then those with the
/// highest priority. The others are the victims.
record VictimSelection(Cluster cluster, DisruptionBudgets budgets) {
  private static final Rejection NONE =
      Rejection.unresolvable("No preemption victims found for incoming pod");

  private static final Comparator<PodInfo> BY_PRIORITY =
      Comparator.comparingInt(PodInfo::priority).reversed().thenComparing(PodInfo::started);

  /// The result for a node.
  sealed interface Selection {
    record Found(Victims victims) implements Selection {}

    /// The pod would not fit even without all pods of a lower priority.
    record Impossible(Rejection rejection) implements Selection {}
  }

  /// @param node the waiting pod and the node with all its pods
  Selection select(Trial node) {
    List<PodInfo> candidates =
        node.node().pods().stream()
            .filter(other -> other.priority() < node.pod().priority())
            .sorted(BY_PRIORITY)
            .toList();
    if (candidates.isEmpty()) {
      return new Selection.Impossible(NONE);
    }
    Trial trial = node;
    for (PodInfo candidate : candidates) {
      trial = trial.without(candidate);
    }
    Optional<Rejection> rejection = trial.check(cluster);
    if (rejection.isPresent()) {
      return new Selection.Impossible(rejection.get());
    }
    Set<String> violated = budgets.violatedBy(candidates);
    List<PodInfo> order = new ArrayList<>(candidates);
    order.sort(Comparator.comparing(candidate -> !violated.contains(candidate.uid())));
    List<PodInfo> victims = new ArrayList<>();
    int violations = 0;
    for (PodInfo candidate : order) {
      Trial reprieved = trial.with(candidate);
      if (reprieved.check(cluster).isEmpty()) {
        trial = reprieved;
      } else {
        victims.add(candidate);
        violations += violated.contains(candidate.uid()) ? 1 : 0;
      }
    }
    victims.sort(BY_PRIORITY);
    return victims.isEmpty()
        ? new Selection.Impossible(NONE)
        : new Selection.Found(new Victims(node.node().name(), List.copyOf(victims), violations));
  }
}

package io.binnacle.controllers.disruption;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.ListView;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.policy.v1.PodDisruptionBudget;
import io.binnacle.views.policy.v1.PodDisruptionBudgetSpec;
import io.binnacle.views.policy.v1.PodDisruptionBudgetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Computes the status of a PodDisruptionBudget: how many pods may be evicted now.
///
/// @param pods the pods that the budget selects
record BudgetStatus(PodDisruptionBudget budget, List<Pod> pods, Instant now) {
  private static final String CONDITION = "DisruptionAllowed";

  /// How long after its eviction a pod must be seen as being deleted. After that it is assumed that
  /// the deletion has failed, and the pod counts as healthy again.
  private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

  /// Returns the budget with its new status; the same as before if nothing has changed.
  ///
  /// @param expected how many pods there should be
  PodDisruptionBudget update(int expected) {
    int desiredHealthy = desiredHealthy(expected);
    int currentHealthy = (int) pods.stream().filter(this::isHealthy).count();
    // A budget without pods allows nothing, so that its first pods are safe until they are counted.
    int allowed = expected <= 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy);
    PodDisruptionBudgetStatus status =
        budget
            .status()
            .withObservedGeneration(budget.metadata().generation())
            .withDisruptedPods(disruptedPods())
            .withDisruptionsAllowed(allowed)
            .withCurrentHealthy(currentHealthy)
            .withDesiredHealthy(desiredHealthy)
            .withExpectedPods(expected);
    return withStatus(status, allowed > 0 ? "SufficientPods" : "InsufficientPods", "");
  }

  /// Returns the budget with a status that allows no evictions, since it could not be computed.
  PodDisruptionBudget forbidDisruptions(String message) {
    return withStatus(budget.status().withDisruptionsAllowed(0), "SyncFailed", message);
  }

  private int desiredHealthy(int expected) {
    PodDisruptionBudgetSpec spec = budget.spec();
    return spec.maxUnavailable()
        .map(limit -> Math.max(0, expected - limit.scaledUp(expected)))
        .or(() -> spec.minAvailable().map(limit -> limit.scaledUp(expected)))
        .orElse(0);
  }

  private boolean isHealthy(Pod pod) {
    return !pod.isBeingDeleted()
        && Pods.isReady(pod)
        && deletionDeadline(pod).filter(now::isBefore).isEmpty();
  }

  /// Returns until when an evicted pod must be seen as being deleted; empty for other pods.
  private Optional<Instant> deletionDeadline(Pod pod) {
    return budget
        .status()
        .disruptedPods()
        .find(pod.name())
        .map(time -> time.plus(DELETION_TIMEOUT));
  }

  /// Returns the evicted pods that are not yet being deleted.
  private Map<String, Instant> disruptedPods() {
    Map<String, Instant> disrupted = new LinkedHashMap<>();
    for (Pod pod : pods) {
      deletionDeadline(pod)
          .filter(deadline -> !pod.isBeingDeleted() && !deadline.isBefore(now))
          .ifPresent(deadline -> disrupted.put(pod.name(), deadline.minus(DELETION_TIMEOUT)));
    }
    return disrupted;
  }

  /// Returns the evicted pods that have not been deleted in time.
  List<Pod> notDeleted() {
    return pods.stream()
        .filter(pod -> !pod.isBeingDeleted())
        .filter(pod -> deletionDeadline(pod).filter(now::isAfter).isPresent())
        .toList();
  }

  /// Returns when the first evicted pod counts as healthy again if it is not deleted until then.
  Optional<Instant> nextDeadline() {
    return disruptedPods().values().stream()
        .min(Instant::compareTo)
        .map(evicted -> evicted.plus(DELETION_TIMEOUT));
  }

  /// Returns the budget with a status and the matching condition, which always comes last.
  private PodDisruptionBudget withStatus(
      PodDisruptionBudgetStatus status, String reason, String message) {
    String isAllowed = status.disruptionsAllowed() > 0 ? Conditions.TRUE : Conditions.FALSE;
    Instant since =
        Conditions.find(budget, CONDITION)
            .filter(before -> before.status().equals(isAllowed))
            .flatMap(Condition::lastTransitionTime)
            .orElse(now);
    Condition condition =
        new Condition()
            .withType(CONDITION)
            .withStatus(isAllowed)
            .withObservedGeneration(status.observedGeneration())
            .withLastTransitionTime(since)
            .withReason(reason)
            .withMessage(message);
    ListView<Condition> others = status.conditions().filter(old -> !old.type().equals(CONDITION));
    return budget.withStatus(status.withConditions(others.plus(condition)));
  }
}

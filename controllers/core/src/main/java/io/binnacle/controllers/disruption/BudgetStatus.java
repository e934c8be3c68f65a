package io.binnacle.controllers.disruption;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Computes the status of a PodDisruptionBudget: how many pods may be evicted now.
///
/// @param pods the pods that the budget selects
record BudgetStatus(ObjectValue budget, List<ObjectValue> pods, Instant now) {
  private static final String CONDITION = "DisruptionAllowed";

  /// How long after its eviction a pod must be seen as being deleted. After that it is assumed that
  /// the deletion has failed, and the pod counts as healthy again.
  private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

  /// Returns the budget with its new status; the same as before if nothing has changed.
  ///
  /// @param expected how many pods there should be
  ObjectValue update(int expected) {
    int desiredHealthy = desiredHealthy(expected);
    int currentHealthy = (int) pods.stream().filter(this::isHealthy).count();
    // A budget without pods allows nothing, so that its first pods are safe until they are counted.
    int allowed = expected <= 0 ? 0 : Math.max(0, currentHealthy - desiredHealthy);
    ObjectValue.Builder status = ObjectValue.builder();
    if (ObjectMeta.generation(budget) != 0) {
      status.put("observedGeneration", ObjectMeta.generation(budget));
    }
    ObjectValue disrupted = disruptedPods();
    if (!disrupted.isEmpty()) {
      status.put("disruptedPods", disrupted);
    }
    status
        .put("disruptionsAllowed", allowed)
        .put("currentHealthy", currentHealthy)
        .put("desiredHealthy", desiredHealthy)
        .put("expectedPods", expected);
    budget.at("status", "conditions").ifPresent(value -> status.put("conditions", value));
    return withCondition(
        budget.with("status", status.build()),
        allowed > 0,
        allowed > 0 ? "SufficientPods" : "InsufficientPods",
        "");
  }

  /// Returns the budget with a status that allows no evictions, since it could not be computed.
  ObjectValue forbidDisruptions(String message) {
    return withCondition(
        budget.withAt(Value.of(0), "status", "disruptionsAllowed"),
        /* isAllowed= */ false,
        "SyncFailed",
        message);
  }

  private int desiredHealthy(int expected) {
    Optional<Value> maxUnavailable = budget.at("spec", "maxUnavailable");
    return maxUnavailable.isPresent()
        ? Math.max(0, expected - FieldValues.scaled(maxUnavailable, expected, /* roundsUp= */ true))
        : FieldValues.scaled(budget.at("spec", "minAvailable"), expected, /* roundsUp= */ true);
  }

  private boolean isHealthy(ObjectValue pod) {
    return !ObjectMeta.isBeingDeleted(pod)
        && Pods.isReady(pod)
        && deletionDeadline(pod).filter(now::isBefore).isEmpty();
  }

  /// Returns until when an evicted pod must be seen as being deleted; empty for other pods.
  private Optional<Instant> deletionDeadline(ObjectValue pod) {
    return Timestamps.parse(budget.text("status", "disruptedPods", ObjectMeta.name(pod)))
        .map(evicted -> evicted.plus(DELETION_TIMEOUT));
  }

  /// Returns the evicted pods that are not yet being deleted.
  private ObjectValue disruptedPods() {
    ObjectValue.Builder disrupted = ObjectValue.builder();
    for (ObjectValue pod : pods) {
      if (!ObjectMeta.isBeingDeleted(pod)
          && deletionDeadline(pod).filter(deadline -> !deadline.isBefore(now)).isPresent()) {
        String name = ObjectMeta.name(pod);
        budget
            .at("status", "disruptedPods", name)
            .ifPresent(evicted -> disrupted.put(name, evicted));
      }
    }
    return disrupted.build();
  }

  /// Returns the evicted pods that have not been deleted in time.
  List<ObjectValue> notDeleted() {
    return pods.stream()
        .filter(pod -> !ObjectMeta.isBeingDeleted(pod))
        .filter(pod -> deletionDeadline(pod).filter(now::isAfter).isPresent())
        .toList();
  }

  /// Returns when the first evicted pod counts as healthy again if it is not deleted until then.
  Optional<Instant> nextDeadline() {
    return pods.stream()
        .filter(pod -> !ObjectMeta.isBeingDeleted(pod))
        .flatMap(pod -> deletionDeadline(pod).stream())
        .filter(deadline -> !deadline.isBefore(now))
        .min(Instant::compareTo);
  }

  private ObjectValue withCondition(
      ObjectValue updated, boolean isAllowed, String reason, String message) {
    String status = isAllowed ? "True" : "False";
    Optional<ObjectValue> before = Conditions.find(updated, CONDITION);
    ObjectValue.Builder condition =
        ObjectValue.builder().put("type", CONDITION).put("status", status);
    updated
        .at("status", "observedGeneration")
        .ifPresent(generation -> condition.put("observedGeneration", generation));
    condition
        .put(
            "lastTransitionTime",
            before
                .filter(previous -> previous.hasTextAt(status, "status"))
                .flatMap(previous -> previous.text("lastTransitionTime"))
                .orElseGet(() -> Timestamps.seconds(now)))
        .put("reason", reason)
        .put("message", message);
    List<Value> conditions = new ArrayList<>(updated.items("status", "conditions"));
    before.ifPresent(conditions::remove);
    conditions.add(condition.build());
    return updated.withAt(new ListValue(conditions), "status", "conditions");
  }
}

package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;

/// The `status` of a StatefulSet, by which `kubectl rollout status` follows a rolling update.
record StatefulSetStatus(StatefulSetSpec spec, Collection<ObjectValue> pods, Instant now) {

  /// Returns the StatefulSet with its new status; the same as before if nothing has changed.
  ///
  /// @param current the revision from which a rolling update started
  /// @param update the revision of the present template
  ObjectValue update(Revision current, RevisionHistory.Current update) {
    String newest = update.revision().name();
    long ready = count(StatefulSetStatus::isReady);
    long updated = countOf(newest);
    boolean isComplete =
        spec.isRollingUpdate()
            && updated == spec.replicas()
            && ready == spec.replicas()
            && pods.size() == spec.replicas();
    ObjectValue.Builder status =
        ObjectValue.builder()
            .put("observedGeneration", ObjectMeta.generation(spec.set()))
            .put("replicas", pods.size())
            .put("availableReplicas", count(this::isAvailable));
    FieldValues.putUnlessZero(status, "readyReplicas", ready);
    FieldValues.putUnlessZero(
        status, "currentReplicas", isComplete ? updated : countOf(current.name()));
    FieldValues.putUnlessZero(status, "updatedReplicas", updated);
    status
        .put("currentRevision", isComplete ? newest : current.name())
        .put("updateRevision", newest)
        .put("collisionCount", update.collisions());
    ObjectValue result = spec.set().with("status", status.build());
    // As in Kubernetes, conditions that other clients have set stay until the status changes.
    return result.equals(spec.set().withoutAt("status", "conditions")) ? spec.set() : result;
  }

  /// Returns a StatefulSet whose status no longer counts one pod of the current revision.
  static ObjectValue withOneLessCurrent(ObjectValue set) {
    int remaining = FieldValues.number(set, "status", "currentReplicas") - 1;
    return set.withAt(Value.of(Math.max(0, remaining)), "status", "currentReplicas");
  }

  private long count(Predicate<ObjectValue> state) {
    return pods.stream().filter(state).count();
  }

  private long countOf(String revision) {
    return count(
        pod -> PodIdentity.revisionOf(pod).equals(revision) && !ObjectMeta.isBeingDeleted(pod));
  }

  private static boolean isReady(ObjectValue pod) {
    return Pods.phase(pod).equals("Running") && Pods.isReady(pod);
  }

  private boolean isAvailable(ObjectValue pod) {
    return isReady(pod) && Pods.isAvailable(pod, spec.minReadySeconds(), now);
  }

  /// Returns when the next ready pod becomes available; empty if all are.
  Optional<Instant> nextAvailability() {
    return pods.stream()
        .filter(pod -> isReady(pod) && !isAvailable(pod))
        .flatMap(pod -> Pods.readySince(pod).stream())
        .map(since -> since.plusSeconds(spec.minReadySeconds()))
        .min(Instant::compareTo);
  }
}

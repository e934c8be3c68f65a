package io.binnacle.controllers.replicaset;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The `status` of a ReplicaSet or ReplicationController.
///
/// @param active its pods that run or will run
record ReplicaStatus(ObjectValue owner, List<ObjectValue> active, Instant now) {
  private static final String FAILURE = "ReplicaFailure";

  /// Returns the owner with its new status; the same as before if nothing has changed.
  ///
  /// @param terminating how many of its pods are being deleted
  /// @param failure why pods could not be created or deleted
  ObjectValue update(ReplicaKind kind, int terminating, Optional<SpiException> failure) {
    LabelSelector templateLabels =
        LabelSelector.of(
            Optional.of(
                ObjectValue.of(
                    "matchLabels",
                    owner
                        .object("spec", "template", "metadata", "labels")
                        .orElse(ObjectValue.empty()))));
    ObjectValue.Builder status = ObjectValue.builder();
    status.put("replicas", active.size());
    FieldValues.putUnlessZero(
        status, "fullyLabeledReplicas", active.stream().filter(templateLabels::selects).count());
    FieldValues.putUnlessZero(
        status, "readyReplicas", active.stream().filter(Pods::isReady).count());
    FieldValues.putUnlessZero(
        status,
        "availableReplicas",
        active.stream().filter(pod -> Pods.isAvailable(pod, minReadySeconds(), now)).count());
    if (kind.isReplicaSet()) {
      status.put("terminatingReplicas", terminating);
    }
    FieldValues.putUnlessZero(status, "observedGeneration", ObjectMeta.generation(owner));
    owner.at("status", "conditions").ifPresent(value -> status.put("conditions", value));
    return withFailure(owner.with("status", status.build()), failure);
  }

  private ObjectValue withFailure(ObjectValue updated, Optional<SpiException> failure) {
    if (failure.isEmpty()) {
      return Conditions.without(updated, FAILURE);
    }
    if (Conditions.find(updated, FAILURE).isPresent()) {
      return updated;
    }
    boolean lacksPods = active.size() < FieldValues.number(owner, "spec", "replicas");
    return Conditions.with(
        updated,
        new Conditions.Condition(
            FAILURE,
            "True",
            lacksPods ? "FailedCreate" : "FailedDelete",
            (lacksPods ? "" : "unable to delete pods: ") + failure.get().getMessage()),
        now);
  }

  private long minReadySeconds() {
    return FieldValues.number(owner, "spec", "minReadySeconds");
  }

  /// Returns when the next ready pod becomes available; empty if all are.
  Optional<Instant> nextAvailability() {
    return active.stream()
        .filter(pod -> !Pods.isAvailable(pod, minReadySeconds(), now))
        .flatMap(pod -> Pods.readySince(pod).stream())
        .map(since -> since.plusSeconds(minReadySeconds()))
        .min(Instant::compareTo);
  }
}

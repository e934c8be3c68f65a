package io.binnacle.controllers.disruption;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Resets the condition `DisruptionTarget` of pods that were not deleted within two minutes, so
/// that a later failure of such a pod is not attributed to the disruption.
final class StaleDisruption {
  private static final String CONDITION = "DisruptionTarget";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// Distinguishes the keys of pods from those of budgets in the same queue: no name has a slash.
  private static final String KEY_PREFIX = "pods/";

  private StaleDisruption() {}

  /// Returns the queue key of a pod with the condition; none for other pods.
  static List<ObjectKey> keysOf(ObjectValue pod) {
    return disruptedSince(pod).isPresent() ? List.of(keyOf(pod)) : List.of();
  }

  /// Returns the queue key of a pod.
  static ObjectKey keyOf(ObjectValue pod) {
    return new ObjectKey(ObjectMeta.namespace(pod), KEY_PREFIX + ObjectMeta.name(pod));
  }

  /// Returns the key of the pod that a key of the queue stands for; empty for a budget.
  static Optional<ObjectKey> podOf(ObjectKey key) {
    return key.name().startsWith(KEY_PREFIX)
        ? Optional.of(new ObjectKey(key.namespace(), key.name().substring(KEY_PREFIX.length())))
        : Optional.empty();
  }

  /// Returns since when a pod that has not been deleted has the condition.
  private static Optional<Instant> disruptedSince(ObjectValue pod) {
    if (ObjectMeta.isBeingDeleted(pod) || Pods.hasEnded(pod)) {
      return Optional.empty();
    }
    return Conditions.find(pod, CONDITION)
        .filter(condition -> condition.hasTextAt("True", "status"))
        // A kubelet may take any time to terminate a pod.
        .filter(condition -> !condition.hasTextAt("TerminationByKubelet", "reason"))
        .flatMap(condition -> Timestamps.parse(condition.text("lastTransitionTime")));
  }

  /// Resets the condition if it is older than the timeout.
  static Result reconcile(ObjectValue pod, Instant now, ControllerClient client)
      throws SpiException {
    Optional<Instant> deadline = disruptedSince(pod).map(since -> since.plus(TIMEOUT));
    if (deadline.isEmpty()) {
      return new Result.Done();
    }
    if (now.isBefore(deadline.get())) {
      return new Result.Again(Duration.between(now, deadline.get()));
    }
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", CONDITION)
            .put("status", "False")
            .put("observedGeneration", ObjectMeta.generation(pod))
            .put("lastTransitionTime", Timestamps.seconds(now))
            .put("reason", NullValue.NULL)
            .put("message", NullValue.NULL)
            .build();
    Value change =
        ObjectValue.builder()
            .put("metadata", ObjectValue.of("uid", Value.of(ObjectMeta.uid(pod))))
            .put("status", ObjectValue.of("conditions", ListValue.of(condition)))
            .build();
    var _ =
        client.patch(Pods.RESOURCE, ObjectMeta.key(pod), "status", Patch.strategicMerge(change));
    return new Result.Done();
  }
}

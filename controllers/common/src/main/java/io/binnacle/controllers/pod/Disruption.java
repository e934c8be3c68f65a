package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;

/// The condition `DisruptionTarget` of a pod that is deleted through no fault of its own, so that
/// the Job that it belongs to can tell this from a failure.
///
/// @param reason why it is deleted, e.g. `DeletionByTaintManager`
public record Disruption(String reason, String message) {
  private static final String TYPE = "DisruptionTarget";

  /// Gives a pod the condition, unless it has it already.
  public void mark(ObjectValue pod, ControllerClient client, Instant now) throws SpiException {
    if (!isMarked(pod)) {
      Pods.patchStatus(
          pod, ObjectValue.of("conditions", ListValue.of(condition(pod, now))), client);
    }
  }

  private boolean isMarked(ObjectValue pod) {
    return Conditions.find(pod, TYPE)
        .filter(condition -> condition.hasTextAt("True", "status"))
        .filter(condition -> condition.hasTextAt(reason, "reason"))
        .filter(condition -> condition.hasTextAt(message, "message"))
        .isPresent();
  }

  /// Returns the condition for a pod.
  public ObjectValue condition(ObjectValue pod, Instant now) {
    return ObjectValue.builder()
        .put("type", TYPE)
        .put("observedGeneration", ObjectMeta.generation(pod))
        .put("status", "True")
        .put("lastTransitionTime", Timestamps.seconds(now))
        .put("reason", reason)
        .put("message", message)
        .build();
  }
}

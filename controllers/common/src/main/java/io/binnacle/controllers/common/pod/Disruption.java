package io.binnacle.controllers.common.pod;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodCondition;
import io.binnacle.views.core.v1.PodStatus;
import java.time.Instant;
import java.util.List;

/// The condition `DisruptionTarget` of a pod that is deleted through no fault of its own, so that
/// the Job that it belongs to can tell this from a failure.
///
/// @param reason why it is deleted, e.g. `DeletionByTaintManager`
/// @param observesGeneration whether the condition has an `observedGeneration`
public record Disruption(String reason, String message, boolean observesGeneration) {
  private static final String TYPE = "DisruptionTarget";

  public Disruption(String reason, String message) {
    this(reason, message, /* observesGeneration= */ true);
  }

  /// Gives a pod the condition, unless it has it already.
  public void mark(Pod pod, TypedClient client, Instant now) throws ApiFailure {
    if (!Conditions.has(pod, Conditions.of(TYPE, Conditions.TRUE, reason, message))) {
      PodStatusPatch.send(
          pod, new PodStatus().withConditions(List.of(condition(pod, now))), client);
    }
  }

  /// Returns the condition for a pod.
  public PodCondition condition(Pod pod, Instant now) {
    PodCondition condition =
        new PodCondition()
            .withType(TYPE)
            .withStatus(Conditions.TRUE)
            .withLastTransitionTime(now)
            .withReason(reason)
            .withMessage(message);
    return observesGeneration
        ? condition.withObservedGeneration(pod.metadata().generation())
        : condition;
  }
}

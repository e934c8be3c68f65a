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
public record Disruption(String reason, String message) {
  private static final String TYPE = "DisruptionTarget";

  /// Gives a pod the condition, unless it has it already.
  public void mark(Pod pod, TypedClient client, Instant now) throws ApiFailure {
    if (!Conditions.has(pod, Conditions.of(TYPE, Conditions.TRUE, reason, message))) {
      PodStatusPatch.send(
          pod, new PodStatus().withConditions(List.of(condition(pod, now))), client);
    }
  }

  /// Returns the condition for a pod.
  public PodCondition condition(Pod pod, Instant now) {
    return new PodCondition()
        .withType(TYPE)
        .withObservedGeneration(pod.metadata().generation())
        .withStatus(Conditions.TRUE)
        .withLastTransitionTime(now)
        .withReason(reason)
        .withMessage(message);
  }
}

package io.binnacle.controllers.autoscaler;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.NullValue;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.binnacle.views.autoscaling.v2.MetricStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Builds the new status of an autoscaler. Confined to one thread.
final class StatusDraft {
  private final Instant now;
  private HorizontalPodAutoscaler autoscaler;

  StatusDraft(HorizontalPodAutoscaler autoscaler, Instant now) {
    this.autoscaler = autoscaler;
    this.now = now;
  }

  void setCondition(String type, String status, String reason, String message) {
    autoscaler = Conditions.with(autoscaler, Conditions.of(type, status, reason, message), now);
  }

  /// Sets everything but the conditions.
  ///
  /// @param desired the number of replicas that was set; empty if none could be determined
  /// @param metrics the current metrics in the order of the specification
  void finish(int current, Optional<Integer> desired, List<MetricStatus> metrics) {
    HorizontalPodAutoscalerStatus before = autoscaler.status();
    boolean isScaled = desired.orElse(current) != current;
    HorizontalPodAutoscalerStatus status =
        new HorizontalPodAutoscalerStatus()
            .withLastScaleTime(isScaled ? Optional.of(now) : before.lastScaleTime())
            .withCurrentReplicas(current)
            .withDesiredReplicas(desired.orElse(before.desiredReplicas()))
            .withConditions(before.conditions());
    // The API server stores an empty list as null, and the same status must not be written again.
    autoscaler =
        autoscaler.withStatus(
            metrics.isEmpty()
                ? status.withJson(json -> json.with("currentMetrics", NullValue.NULL))
                : status.withCurrentMetrics(metrics));
  }

  /// Returns the autoscaler with its new status.
  HorizontalPodAutoscaler result() {
    return autoscaler;
  }
}

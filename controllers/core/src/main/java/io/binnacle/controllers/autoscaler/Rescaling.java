package io.binnacle.controllers.autoscaler;

import static io.binnacle.kinds.meta.Conditions.FALSE;
import static io.binnacle.kinds.meta.Conditions.TRUE;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.autoscaling.v2.MetricStatus;
import io.binnacle.views.client.TypedClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Scales a workload to the number of replicas that its autoscaler has calculated.
record Rescaling(
    HorizontalPodAutoscaler autoscaler,
    ScaleTarget target,
    ScalingHistory history,
    StatusDraft status,
    Instant now) {

  /// Sets the number of replicas if it differs from the current one, and completes the status.
  ///
  /// @param reason why the number changes
  /// @param metrics the entries in `status.currentMetrics`
  void resize(int desired, String reason, List<MetricStatus> metrics, TypedClient client) {
    int current = target.desiredReplicas();
    if (desired == current) {
      status.finish(current, Optional.of(desired), metrics);
      return;
    }
    String message = "New size: " + desired + "; reason: " + reason;
    try {
      target.resize(desired, client.untyped());
    } catch (SpiException e) {
      client.recordEvent(
          autoscaler, EventType.WARNING, "FailedRescale", message + "; error: " + e.getMessage());
      status.setCondition(
          "AbleToScale",
          FALSE,
          "FailedUpdateScale",
          "the HPA controller was unable to update the target scale: " + e.getMessage());
      status.finish(current, Optional.empty(), metrics);
      return;
    }
    client.recordEvent(autoscaler, EventType.NORMAL, "SuccessfulRescale", message);
    status.setCondition(
        "AbleToScale",
        TRUE,
        "SucceededRescale",
        "the HPA controller was able to update the target scale to " + desired);
    status.recordRescale(desired);
    // Policies that are added later do not count earlier changes.
    if (autoscaler.spec().behavior().isPresent()) {
      history.change(current, desired, now);
    }
    status.finish(current, Optional.of(desired), metrics);
  }
}

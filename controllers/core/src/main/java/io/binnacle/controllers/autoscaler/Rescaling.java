package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Scales a workload to the number of replicas that its autoscaler has calculated.
record Rescaling(
    ObjectValue autoscaler,
    ScaleTarget target,
    ScalingHistory history,
    StatusDraft status,
    Instant now) {

  /// Sets the number of replicas if it differs from the current one, and completes the status.
  ///
  /// @param reason why the number changes
  /// @param metrics the entries in `status.currentMetrics`
  void resize(int desired, String reason, List<ObjectValue> metrics, ControllerClient client) {
    int current = target.desiredReplicas();
    if (desired == current) {
      status.finish(current, Optional.of(desired), metrics);
      return;
    }
    String message = "New size: " + desired + "; reason: " + reason;
    try {
      target.resize(desired, client);
    } catch (SpiException e) {
      client.recordEvent(
          autoscaler, EventType.WARNING, "FailedRescale", message + "; error: " + e.getMessage());
      status.setCondition(
          "AbleToScale",
          /* isTrue= */ false,
          "FailedUpdateScale",
          "the HPA controller was unable to update the target scale: " + e.getMessage());
      status.finish(current, Optional.empty(), metrics);
      return;
    }
    client.recordEvent(autoscaler, EventType.NORMAL, "SuccessfulRescale", message);
    status.setCondition(
        "AbleToScale",
        /* isTrue= */ true,
        "SucceededRescale",
        "the HPA controller was able to update the target scale to " + desired);
    history.change(current, desired, now);
    status.finish(current, Optional.of(desired), metrics);
  }
}

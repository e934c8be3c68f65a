package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Builds the new status of an autoscaler. Confined to one thread.
final class StatusDraft {
  private final Instant now;
  private ObjectValue autoscaler;

  StatusDraft(ObjectValue autoscaler, Instant now) {
    this.autoscaler = autoscaler;
    this.now = now;
  }

  /// Sets a condition.
  void setCondition(String type, boolean isTrue, String reason, String message) {
    autoscaler =
        Conditions.with(
            autoscaler,
            new Conditions.Condition(type, isTrue ? "True" : "False", reason, message),
            now);
  }

  /// Sets everything but the conditions.
  ///
  /// @param desired the number of replicas that was set; empty if none could be determined
  /// @param metrics the current metrics in the order of the specification
  void finish(int current, Optional<Integer> desired, List<ObjectValue> metrics) {
    ObjectValue.Builder status = ObjectValue.builder();
    Optional<Value> lastScaleTime =
        desired.filter(replicas -> replicas != current).isPresent()
            ? Optional.of(Value.of(Timestamps.seconds(now)))
            : autoscaler.at("status", "lastScaleTime");
    lastScaleTime.ifPresent(time -> status.put("lastScaleTime", time));
    if (current != 0) {
      status.put("currentReplicas", current);
    }
    status.put(
        "desiredReplicas",
        desired.orElseGet(() -> FieldValues.number(autoscaler, "status", "desiredReplicas")));
    // The API server stores an empty list as null, and the same status must not be written again.
    status.put(
        "currentMetrics", metrics.isEmpty() ? NullValue.NULL : new ListValue(List.copyOf(metrics)));
    autoscaler
        .at("status", "conditions")
        .ifPresent(conditions -> status.put("conditions", conditions));
    autoscaler = autoscaler.with("status", status.build());
  }

  /// Returns the autoscaler with its new status.
  ObjectValue result() {
    return autoscaler;
  }
}

package io.binnacle.controllers.deployment;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.Conditions.Condition;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads and sets the conditions of Deployments, which have a `lastUpdateTime` in addition to the
/// usual fields.
final class DeploymentConditions {
  static final String AVAILABLE = "Available";
  static final String PROGRESSING = "Progressing";
  static final String REPLICA_FAILURE = "ReplicaFailure";

  private DeploymentConditions() {}

  static boolean hasReason(ObjectValue deployment, String type, String reason) {
    return Conditions.find(deployment, type)
        .filter(condition -> condition.hasTextAt(reason, "reason"))
        .isPresent();
  }

  static boolean isMissing(ObjectValue deployment, String type) {
    return Conditions.find(deployment, type).isEmpty();
  }

  /// Returns a Deployment with a condition, or the Deployment itself if it has one with the same
  /// status and reason.
  static ObjectValue with(ObjectValue deployment, Condition condition, Instant now) {
    boolean isUnchanged =
        hasReason(deployment, condition.type(), condition.reason())
            && status(deployment, condition.type()).equals(Optional.of(condition.status()));
    return isUnchanged ? deployment : withUpdateTime(deployment, condition, now);
  }

  private static Optional<String> status(ObjectValue deployment, String type) {
    return Conditions.find(deployment, type).flatMap(condition -> condition.text("status"));
  }

  /// Returns a Deployment with a condition whose `lastUpdateTime` is `now`.
  static ObjectValue withUpdateTime(ObjectValue deployment, Condition condition, Instant now) {
    Value time = new TextValue(Timestamps.seconds(now));
    Value transition =
        status(deployment, condition.type()).equals(Optional.of(condition.status()))
            ? Conditions.find(deployment, condition.type())
                .flatMap(existing -> existing.get("lastTransitionTime"))
                .orElse(time)
            : time;
    ObjectValue renewed =
        ObjectValue.builder()
            .put("type", condition.type())
            .put("status", condition.status())
            .put("lastUpdateTime", time)
            .put("lastTransitionTime", transition)
            .put("reason", condition.reason())
            .put("message", condition.message())
            .build();
    List<Value> conditions =
        new ArrayList<>(
            Conditions.without(deployment, condition.type()).items("status", "conditions"));
    conditions.add(renewed);
    return deployment.withAt(new ListValue(conditions), "status", "conditions");
  }
}

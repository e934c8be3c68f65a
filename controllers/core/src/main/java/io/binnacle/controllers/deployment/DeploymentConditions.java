package io.binnacle.controllers.deployment;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.DeploymentCondition;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;
import java.util.Optional;

/// Reads and sets the conditions of Deployments, which have a `lastUpdateTime` in addition to the
/// usual fields.
final class DeploymentConditions {
  static final String AVAILABLE = "Available";
  static final String PROGRESSING = "Progressing";
  static final String REPLICA_FAILURE = "ReplicaFailure";

  private DeploymentConditions() {}

  static boolean hasReason(Deployment deployment, String type, String reason) {
    return Conditions.find(deployment, type)
        .filter(condition -> condition.reason().equals(reason))
        .isPresent();
  }

  /// Returns a Deployment with a condition, or the Deployment itself if it has one with the same
  /// status and reason.
  static Deployment with(Deployment deployment, Condition condition, Instant now) {
    boolean isUnchanged =
        withSameStatus(deployment, condition).isPresent()
            && hasReason(deployment, condition.type(), condition.reason());
    return isUnchanged ? deployment : withUpdateTime(deployment, condition, now);
  }

  private static Optional<Condition> withSameStatus(Deployment deployment, Condition condition) {
    return Conditions.find(deployment, condition.type())
        .filter(found -> found.status().equals(condition.status()));
  }

  /// Returns a Deployment with a condition whose `lastUpdateTime` is `now`.
  static Deployment withUpdateTime(Deployment deployment, Condition condition, Instant now) {
    Optional<Instant> transition =
        withSameStatus(deployment, condition)
            .map(Condition::lastTransitionTime)
            .orElse(Optional.of(now));
    DeploymentCondition renewed =
        DeploymentCondition.of(condition.json())
            .withLastUpdateTime(now)
            .withLastTransitionTime(transition);
    return Conditions.without(deployment, condition.type())
        .withStatus(status -> status.withConditions(status.conditions().plus(renewed)));
  }
}

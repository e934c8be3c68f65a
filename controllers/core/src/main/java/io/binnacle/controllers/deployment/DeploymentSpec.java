package io.binnacle.controllers.deployment;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// Reads the `spec` of a Deployment.
record DeploymentSpec(ObjectValue deployment) {
  /// The value of `progressDeadlineSeconds` and `revisionHistoryLimit` that stands for no limit.
  private static final long UNLIMITED = Integer.MAX_VALUE;

  int replicas() {
    return FieldValues.number(deployment, "spec", "replicas");
  }

  boolean isPaused() {
    return deployment.flag("spec", "paused");
  }

  String strategy() {
    return deployment.text("spec", "strategy", "type").orElse("");
  }

  boolean isRollingUpdate() {
    return strategy().equals("RollingUpdate");
  }

  /// Returns the maximum number of pods during a rollout.
  int maxPods() {
    return (int) Math.min((long) replicas() + maxSurge(), Integer.MAX_VALUE);
  }

  private int maxSurge() {
    return isRollingUpdate() ? scaled("maxSurge", /* roundsUp= */ true) : 0;
  }

  /// Returns the minimum number of available pods during a rollout.
  int minAvailable() {
    return replicas() - maxUnavailable();
  }

  private int maxUnavailable() {
    if (!isRollingUpdate()) {
      return 0;
    }
    int unavailable = scaled("maxUnavailable", /* roundsUp= */ false);
    // Percentages can make both limits 0; with that, a rollout could not begin.
    boolean isStuck = unavailable == 0 && maxSurge() == 0;
    return Math.min(isStuck ? 1 : unavailable, replicas());
  }

  private int scaled(String field, boolean roundsUp) {
    return FieldValues.scaled(
        deployment.at("spec", "strategy", "rollingUpdate", field), replicas(), roundsUp);
  }

  /// Returns the time in which a rollout must make progress; empty if there is no limit.
  Optional<Duration> progressDeadline() {
    return deployment
        .integer("spec", "progressDeadlineSeconds")
        .filter(seconds -> seconds != UNLIMITED)
        .map(Duration::ofSeconds);
  }

  /// Returns how many old ReplicaSets are kept; empty if all are.
  OptionalLong historyLimit() {
    return deployment
        .integer("spec", "revisionHistoryLimit")
        .filter(limit -> limit != UNLIMITED)
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }
}

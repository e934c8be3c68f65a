package io.binnacle.controllers.deployment;

import io.binnacle.views.IntOrString;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.DeploymentSpec;
import java.time.Duration;
import java.util.Optional;

/// The limits that the `spec` of a Deployment sets for a rollout.
record RolloutLimits(DeploymentSpec spec) {
  /// The value of `progressDeadlineSeconds` and `revisionHistoryLimit` that stands for no limit.
  private static final int UNLIMITED = Integer.MAX_VALUE;

  static RolloutLimits of(Deployment deployment) {
    return new RolloutLimits(deployment.spec());
  }

  int replicas() {
    return spec.replicas().orElse(0);
  }

  boolean isRollingUpdate() {
    return spec.strategy().type().equals("RollingUpdate");
  }

  /// Returns the maximum number of pods during a rollout.
  int maxPods() {
    return (int) Math.min((long) replicas() + maxSurge(), Integer.MAX_VALUE);
  }

  private int maxSurge() {
    Optional<IntOrString> limit = spec.strategy().rollingUpdate().maxSurge();
    return isRollingUpdate() && limit.isPresent() ? limit.get().scaledUp(replicas()) : 0;
  }

  /// Returns the minimum number of available pods during a rollout.
  int minAvailable() {
    if (!isRollingUpdate()) {
      return replicas();
    }
    Optional<IntOrString> limit = spec.strategy().rollingUpdate().maxUnavailable();
    int unavailable = limit.isPresent() ? limit.get().scaledDown(replicas()) : 0;
    // Percentages can make both limits 0; with that, a rollout could not begin.
    boolean isStuck = unavailable == 0 && maxSurge() == 0;
    return Math.max(0, replicas() - (isStuck ? 1 : unavailable));
  }

  /// Returns the time in which a rollout must make progress; empty if there is no limit.
  Optional<Duration> progressDeadline() {
    return spec.progressDeadlineSeconds()
        .filter(limit -> limit != UNLIMITED)
        .map(Duration::ofSeconds);
  }

  /// Returns how many old ReplicaSets are kept.
  int historyLimit() {
    return spec.revisionHistoryLimit().orElse(UNLIMITED);
  }
}

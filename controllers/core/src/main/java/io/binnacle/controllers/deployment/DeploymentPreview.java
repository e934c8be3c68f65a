package io.binnacle.controllers.deployment;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;

/// What the controller would do for a Deployment, for checks without a cluster.
public record DeploymentPreview(Deployment deployment, KubernetesVersion version) {
  /// Returns the ReplicaSet of the template, with its size at the end of the rollout.
  public ReplicaSet replicaSet() {
    return ReplicaSetCreation.replicaSetOf(
        deployment, RolloutLimits.of(deployment).replicas(), 1, version);
  }

  /// Returns how many pods keep running during a rollout.
  public int minAvailable() {
    RolloutLimits limits = RolloutLimits.of(deployment);
    return limits.isRollingUpdate() ? limits.minAvailable() : 0;
  }
}

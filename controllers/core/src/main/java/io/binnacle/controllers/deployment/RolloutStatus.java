package io.binnacle.controllers.deployment;

import static io.binnacle.controllers.deployment.DeploymentConditions.AVAILABLE;
import static io.binnacle.controllers.deployment.DeploymentConditions.PROGRESSING;
import static io.binnacle.controllers.deployment.DeploymentConditions.REPLICA_FAILURE;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.DeploymentCondition;
import io.binnacle.views.apps.v1.DeploymentStatus;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.ReplicaSetStatus;
import io.binnacle.views.meta.v1.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the `status` of a Deployment, which `kubectl rollout status` shows.
record RolloutStatus(ReplicaSets replicaSets, KubernetesFeatures features, Instant now) {
  static final String COMPLETE = "NewReplicaSetAvailable";
  static final String TIMED_OUT = "ProgressDeadlineExceeded";

  /// Returns a Deployment with the numbers of its pods and the condition `Available`.
  Deployment withCounts(Deployment deployment) {
    int available = replicaSets.total(ReplicaSetStatus::availableReplicas);
    int terminating = replicaSets.total(status -> status.terminatingReplicas().orElse(0));
    boolean isTerminatingKnown =
        FeatureGate.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS.isEnabledIn(features)
            && replicaSets.all().stream().allMatch(RolloutStatus::reportsTerminatingPods);
    DeploymentStatus counted =
        deployment
            .status()
            .withObservedGeneration(deployment.metadata().generation())
            .withReplicas(replicaSets.total(ReplicaSetStatus::replicas))
            .withUpdatedReplicas(
                replicaSets.current().map(set -> set.status().replicas()).orElse(0))
            .withReadyReplicas(replicaSets.total(ReplicaSetStatus::readyReplicas))
            .withAvailableReplicas(available)
            .withUnavailableReplicas(Math.max(0, replicaSets.totalSize() - available))
            .withTerminatingReplicas(
                isTerminatingKnown ? Optional.of(terminating) : Optional.empty());
    boolean isAvailable = available >= RolloutLimits.of(deployment).minAvailable();
    Condition condition =
        Conditions.of(
            AVAILABLE,
            isAvailable,
            isAvailable ? "MinimumReplicasAvailable" : "MinimumReplicasUnavailable",
            isAvailable
                ? "Deployment has minimum availability."
                : "Deployment does not have minimum availability.");
    return DeploymentConditions.with(deployment.withStatus(counted), condition, now);
  }

  /// Whether the number of terminating pods is known; a new ReplicaSet has none yet.
  private static boolean reportsTerminatingPods(ReplicaSet replicaSet) {
    return replicaSet.status().observedGeneration() == 0
        || replicaSet.status().terminatingReplicas().isPresent();
  }

  /// Returns a Deployment with the numbers of its pods and with all conditions.
  Deployment withCountsAndConditions(Deployment before) {
    Deployment counted = withCounts(before);
    Deployment estimated =
        RolloutLimits.of(before)
            .progressDeadline()
            .map(deadline -> withProgress(before, counted, deadline))
            .orElseGet(() -> Conditions.without(counted, PROGRESSING));
    return withFailure(estimated);
  }

  private Deployment withProgress(Deployment before, Deployment counted, Duration deadline) {
    boolean wasComplete =
        DeploymentConditions.hasReason(before, PROGRESSING, COMPLETE)
            && oldPods(counted.status()) == 0;
    if (wasComplete) {
      return counted;
    }
    String subject =
        replicaSets
            .current()
            .map(set -> "ReplicaSet \"" + set.name() + "\"")
            .orElseGet(() -> "Deployment \"" + before.name() + "\"");
    if (isComplete(counted)) {
      String message = subject + " has successfully progressed.";
      return DeploymentConditions.with(
          counted, Conditions.of(PROGRESSING, "True", COMPLETE, message), now);
    }
    if (hasProgressed(before.status(), counted.status())) {
      String message = subject + " is progressing.";
      return DeploymentConditions.withUpdateTime(
          counted, Conditions.of(PROGRESSING, "True", "ReplicaSetUpdated", message), now);
    }
    if (progressTimeout(counted, deadline).filter(now::isAfter).isPresent()) {
      String message = subject + " has timed out progressing.";
      return DeploymentConditions.with(
          counted, Conditions.of(PROGRESSING, "False", TIMED_OUT, message), now);
    }
    return counted;
  }

  /// Whether all pods have the current template and are available, and there are no old pods.
  static boolean isComplete(Deployment deployment) {
    int replicas = RolloutLimits.of(deployment).replicas();
    DeploymentStatus status = deployment.status();
    return status.replicas() == replicas
        && status.updatedReplicas() == replicas
        && status.availableReplicas() == replicas
        && status.observedGeneration() >= deployment.metadata().generation();
  }

  private static boolean hasProgressed(DeploymentStatus before, DeploymentStatus after) {
    return after.updatedReplicas() > before.updatedReplicas()
        || oldPods(after) < oldPods(before)
        || after.readyReplicas() > before.readyReplicas()
        || after.availableReplicas() > before.availableReplicas();
  }

  private static int oldPods(DeploymentStatus status) {
    return status.replicas() - status.updatedReplicas();
  }

  /// Returns when the progress deadline of a rollout expires; empty if the rollout is complete or
  /// has no deadline.
  static Optional<Instant> progressTimeout(Deployment deployment) {
    return isComplete(deployment)
        ? Optional.empty()
        : RolloutLimits.of(deployment)
            .progressDeadline()
            .flatMap(deadline -> progressTimeout(deployment, deadline));
  }

  private static Optional<Instant> progressTimeout(Deployment deployment, Duration deadline) {
    return deployment
        .status()
        .conditions()
        .find(condition -> condition.type().equals(PROGRESSING))
        .filter(found -> !found.reason().equals(COMPLETE) && !found.reason().equals(TIMED_OUT))
        .flatMap(DeploymentCondition::lastUpdateTime)
        .map(updated -> updated.plus(deadline));
  }

  /// Returns a Deployment with the condition `ReplicaFailure` of its current ReplicaSet, or else of
  /// an old one.
  private Deployment withFailure(Deployment deployment) {
    return Stream.concat(replicaSets.current().stream(), replicaSets.old().stream())
        .flatMap(replicaSet -> Conditions.find(replicaSet, REPLICA_FAILURE).stream())
        .findFirst()
        .map(failure -> withFailure(deployment, failure))
        .orElseGet(() -> Conditions.without(deployment, REPLICA_FAILURE));
  }

  private static Deployment withFailure(Deployment deployment, Condition failure) {
    return DeploymentConditions.with(
        deployment, failure, failure.lastTransitionTime().orElse(Instant.EPOCH));
  }
}

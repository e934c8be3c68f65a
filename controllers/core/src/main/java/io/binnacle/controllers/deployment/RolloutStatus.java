package io.binnacle.controllers.deployment;

import static io.binnacle.controllers.deployment.DeploymentConditions.AVAILABLE;
import static io.binnacle.controllers.deployment.DeploymentConditions.PROGRESSING;
import static io.binnacle.controllers.deployment.DeploymentConditions.REPLICA_FAILURE;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.Conditions.Condition;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the `status` of a Deployment, which `kubectl rollout status` shows.
final class RolloutStatus {
  static final String COMPLETE = "NewReplicaSetAvailable";
  static final String TIMED_OUT = "ProgressDeadlineExceeded";

  private final ReplicaSets replicaSets;
  private final Instant now;

  RolloutStatus(ReplicaSets replicaSets, Instant now) {
    this.replicaSets = replicaSets;
    this.now = now;
  }

  /// Returns a Deployment with the numbers of its pods and the condition `Available`.
  ObjectValue withCounts(ObjectValue deployment) {
    DeploymentSpec spec = new DeploymentSpec(deployment);
    int available = replicaSets.total("availableReplicas");
    ObjectValue.Builder status = ObjectValue.builder();
    FieldValues.putUnlessZero(status, "observedGeneration", ObjectMeta.generation(deployment));
    FieldValues.putUnlessZero(status, "replicas", replicaSets.total("replicas"));
    FieldValues.putUnlessZero(
        status,
        "updatedReplicas",
        replicaSets.current().map(set -> ReplicaSets.status(set, "replicas")).orElse(0));
    FieldValues.putUnlessZero(status, "readyReplicas", replicaSets.total("readyReplicas"));
    FieldValues.putUnlessZero(status, "availableReplicas", available);
    FieldValues.putUnlessZero(
        status, "unavailableReplicas", Math.max(0, replicaSets.totalSize() - available));
    if (replicaSets.all().stream().allMatch(RolloutStatus::reportsTerminatingPods)) {
      status.put("terminatingReplicas", replicaSets.total("terminatingReplicas"));
    }
    for (String kept : new String[] {"conditions", "collisionCount"}) {
      deployment.at("status", kept).ifPresent(value -> status.put(kept, value));
    }
    boolean isAvailable = available >= spec.minAvailable();
    return DeploymentConditions.with(
        deployment.with("status", status.build()),
        isAvailable
            ? new Condition(
                AVAILABLE,
                "True",
                "MinimumReplicasAvailable",
                "Deployment has minimum availability.")
            : new Condition(
                AVAILABLE,
                "False",
                "MinimumReplicasUnavailable",
                "Deployment does not have minimum availability."),
        now);
  }

  /// Whether the number of terminating pods is known; a new ReplicaSet has none yet.
  private static boolean reportsTerminatingPods(ObjectValue replicaSet) {
    return ReplicaSets.status(replicaSet, "observedGeneration") == 0
        || replicaSet.at("status", "terminatingReplicas").isPresent();
  }

  /// Returns a Deployment with the numbers of its pods and with all conditions.
  ObjectValue withCountsAndConditions(ObjectValue before) {
    ObjectValue counted = withCounts(before);
    ObjectValue estimated =
        new DeploymentSpec(before)
            .progressDeadline()
            .map(deadline -> withProgress(before, counted, deadline))
            .orElseGet(() -> Conditions.without(counted, PROGRESSING));
    return withFailure(estimated);
  }

  private ObjectValue withProgress(ObjectValue before, ObjectValue counted, Duration deadline) {
    boolean wasComplete =
        DeploymentConditions.hasReason(before, PROGRESSING, COMPLETE)
            && number(counted, "replicas") == number(counted, "updatedReplicas");
    if (wasComplete) {
      return counted;
    }
    String subject =
        replicaSets
            .current()
            .map(set -> "ReplicaSet \"" + ObjectMeta.name(set) + "\"")
            .orElseGet(() -> "Deployment \"" + ObjectMeta.name(before) + "\"");
    if (isComplete(counted)) {
      String message = subject + " has successfully progressed.";
      return DeploymentConditions.with(
          counted, new Condition(PROGRESSING, "True", COMPLETE, message), now);
    }
    if (hasProgressed(before, counted)) {
      String message = subject + " is progressing.";
      return DeploymentConditions.withUpdateTime(
          counted, new Condition(PROGRESSING, "True", "ReplicaSetUpdated", message), now);
    }
    if (progressTimeout(counted, deadline).filter(now::isAfter).isPresent()) {
      String message = subject + " has timed out progressing.";
      return DeploymentConditions.with(
          counted, new Condition(PROGRESSING, "False", TIMED_OUT, message), now);
    }
    return counted;
  }

  /// Whether all pods have the current template and are available, and there are no old pods.
  static boolean isComplete(ObjectValue deployment) {
    int replicas = new DeploymentSpec(deployment).replicas();
    return Stream.of("replicas", "updatedReplicas", "availableReplicas")
            .allMatch(field -> number(deployment, field) == replicas)
        && number(deployment, "observedGeneration") >= ObjectMeta.generation(deployment);
  }

  private static boolean hasProgressed(ObjectValue before, ObjectValue after) {
    return number(after, "updatedReplicas") > number(before, "updatedReplicas")
        || oldPods(after) < oldPods(before)
        || number(after, "readyReplicas") > number(before, "readyReplicas")
        || number(after, "availableReplicas") > number(before, "availableReplicas");
  }

  private static int oldPods(ObjectValue deployment) {
    return number(deployment, "replicas") - number(deployment, "updatedReplicas");
  }

  private static int number(ObjectValue deployment, String field) {
    return FieldValues.number(deployment, "status", field);
  }

  /// Returns when the progress deadline of a rollout expires; empty if the rollout is complete or
  /// has no deadline.
  static Optional<Instant> progressTimeout(ObjectValue deployment) {
    return isComplete(deployment)
        ? Optional.empty()
        : new DeploymentSpec(deployment)
            .progressDeadline()
            .flatMap(deadline -> progressTimeout(deployment, deadline));
  }

  private static Optional<Instant> progressTimeout(ObjectValue deployment, Duration deadline) {
    return Conditions.find(deployment, PROGRESSING)
        .filter(_ -> !DeploymentConditions.hasReason(deployment, PROGRESSING, COMPLETE))
        .filter(_ -> !DeploymentConditions.hasReason(deployment, PROGRESSING, TIMED_OUT))
        .flatMap(condition -> Timestamps.parse(condition.text("lastUpdateTime")))
        .map(updated -> updated.plus(deadline));
  }

  /// Returns a Deployment with the condition `ReplicaFailure` of its current ReplicaSet, or else of
  /// an old one.
  private ObjectValue withFailure(ObjectValue deployment) {
    return Stream.concat(replicaSets.current().stream(), replicaSets.old().stream())
        .flatMap(replicaSet -> Conditions.find(replicaSet, REPLICA_FAILURE).stream())
        .findFirst()
        .map(failure -> withFailure(deployment, failure))
        .orElseGet(() -> Conditions.without(deployment, REPLICA_FAILURE));
  }

  private static ObjectValue withFailure(ObjectValue deployment, ObjectValue failure) {
    Instant since = Timestamps.parse(failure.text("lastTransitionTime")).orElse(Instant.EPOCH);
    Condition condition =
        new Condition(
            REPLICA_FAILURE,
            failure.text("status").orElse("True"),
            failure.text("reason").orElse(""),
            failure.text("message").orElse(""));
    return DeploymentConditions.with(deployment, condition, since);
  }
}

package io.binnacle.controllers.deployment;

import io.binnacle.controllers.deployment.ScalePlan.Resize;
import io.binnacle.controllers.meta.Conditions.Condition;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Performs the next step of the rollout of a Deployment. When its ReplicaSets have changed, the
/// Deployment is reconciled again, which performs the following step.
final class Rollout {
  private static final String PROGRESSING = DeploymentConditions.PROGRESSING;
  private static final String PAUSED = "DeploymentPaused";

  private final ObjectValue stored;
  private final DeploymentSpec spec;
  private final Function<ObjectValue, List<ObjectValue>> podsOf;
  private final ControllerClient client;
  private final RolloutControl control;
  private final Instant now;

  /// The Deployment with the changes of its status in this step.
  private ObjectValue deployment;

  private ReplicaSets replicaSets;

  /// @param podsOf returns the pods of a ReplicaSet
  Rollout(
      ObjectValue deployment,
      ReplicaSets replicaSets,
      Function<ObjectValue, List<ObjectValue>> podsOf,
      ControllerClient client,
      Instant now) {
    this.stored = deployment;
    this.spec = new DeploymentSpec(deployment);
    this.podsOf = podsOf;
    this.client = client;
    this.control = new RolloutControl(client, spec);
    this.now = now;
    this.deployment = deployment;
    this.replicaSets = replicaSets;
  }

  /// Performs the step and writes the status.
  ///
  /// @return when to reconcile the Deployment again even if no object changes
  Optional<Instant> advance() throws SpiException {
    if (ObjectMeta.isBeingDeleted(stored)) {
      updateCurrent();
      control.writeStatus(new RolloutStatus(replicaSets, now).withCounts(deployment));
      return Optional.empty();
    }
    recordPause();
    updateCurrent();
    if (spec.isPaused() || isScaled()) {
      for (Resize resize : plan().rescaled()) {
        resize(resize);
      }
      if (spec.isPaused()) {
        control.deleteOldReplicaSets(replicaSets.old());
      }
      control.writeStatus(new RolloutStatus(replicaSets, now).withCounts(deployment));
      return Optional.empty();
    }
    Optional<Rollback> rollback = Rollback.of(deployment, replicaSets);
    if (rollback.isPresent()) {
      var _ = client.update(DeploymentController.RESOURCE, "", rollback.get().deployment());
      client.recordEvent(
          stored, rollback.get().type(), rollback.get().reason(), rollback.get().message());
      return Optional.empty();
    }
    if (spec.isRollingUpdate()) {
      rollingUpdate();
    } else if (spec.strategy().equals("Recreate")) {
      recreate();
    } else {
      throw new SpiException(
          ErrorKind.CALLER,
          "UNKNOWN_STRATEGY",
          "unexpected deployment strategy type: " + spec.strategy());
    }
    ObjectValue updated = new RolloutStatus(replicaSets, now).withCountsAndConditions(deployment);
    // Without replicas, the status is complete while old pods terminate. Recreate finds those pods
    // through their ReplicaSets.
    if (RolloutStatus.isComplete(updated) && (spec.isRollingUpdate() || !hasOldPods())) {
      control.deleteOldReplicaSets(replicaSets.old());
    }
    control.writeStatus(updated);
    return RolloutStatus.progressTimeout(updated);
  }

  private ScalePlan plan() {
    return new ScalePlan(spec, replicaSets, FieldValues.number(stored, "status", "replicas"));
  }

  /// Records when a Deployment is paused and resumed, so that the pause does not count as time
  /// without progress.
  private void recordPause() {
    boolean wasPaused = DeploymentConditions.hasReason(deployment, PROGRESSING, PAUSED);
    if (spec.progressDeadline().isEmpty()
        || spec.isPaused() == wasPaused
        || DeploymentConditions.hasReason(deployment, PROGRESSING, RolloutStatus.TIMED_OUT)) {
      return;
    }
    setProgress(
        "Unknown",
        spec.isPaused() ? PAUSED : "DeploymentResumed",
        spec.isPaused() ? "Deployment is paused" : "Deployment is resumed");
  }

  private void setProgress(String status, String reason, String message) {
    deployment =
        DeploymentConditions.with(
            deployment, new Condition(PROGRESSING, status, reason, message), now);
  }

  /// Updates the current ReplicaSet: sets the latest revision, and the annotations and
  /// `minReadySeconds` of the Deployment.
  private void updateCurrent() throws SpiException {
    if (replicaSets.current().isEmpty()) {
      return;
    }
    ObjectValue current = replicaSets.current().get();
    ObjectValue marked =
        Revisions.withRevision(current, stored, Revisions.latest(replicaSets.old()) + 1);
    long readySeconds = FieldValues.number(stored, "spec", "minReadySeconds");
    if (readySeconds != FieldValues.number(current, "spec", "minReadySeconds")) {
      marked = marked.withAt(Value.of(readySeconds), "spec", "minReadySeconds");
    }
    if (!marked.equals(current)) {
      marked = client.update(ReplicaSets.RESOURCE, "", marked);
      replicaSets = replicaSets.with(marked);
    }
    setRevision(Revisions.of(marked));
    if (spec.progressDeadline().isPresent()
        && DeploymentConditions.isMissing(deployment, PROGRESSING)) {
      setProgress(
          "True",
          "FoundNewReplicaSet",
          "Found new replica set \"" + ObjectMeta.name(marked) + "\"");
    }
  }

  /// Sets the revision in the annotation of the Deployment, which is written together with the
  /// status.
  private void setRevision(long revision) {
    deployment = Revisions.annotate(deployment, Revisions.REVISION, Long.toString(revision));
  }

  /// Whether `spec.replicas` has changed since the ReplicaSets were scaled last.
  private boolean isScaled() {
    return replicaSets.active().stream()
        .flatMap(replicaSet -> Revisions.desiredReplicas(replicaSet).stream())
        .anyMatch(desired -> desired != spec.replicas());
  }

  private void rollingUpdate() throws SpiException {
    if (!scaleCurrent()) {
      for (Resize resize : plan().scaledDownOld()) {
        resize(resize);
      }
    }
  }

  /// Deletes all old pods before new ones are created.
  private void recreate() throws SpiException {
    boolean isReduced = false;
    for (ObjectValue replicaSet : replicaSets.old()) {
      if (ReplicaSets.size(replicaSet) > 0) {
        resize(new Resize(replicaSet, 0));
        isReduced = true;
      }
    }
    if (!isReduced && !hasOldPods()) {
      var _ = scaleCurrent();
    }
  }

  private boolean hasOldPods() {
    return replicaSets.old().stream()
        .anyMatch(
            replicaSet ->
                ReplicaSets.status(replicaSet, "replicas") > 0
                    || !podsOf.apply(replicaSet).stream().allMatch(Pods::hasEnded));
  }

  /// Creates or scales the current ReplicaSet.
  ///
  /// @return whether an existing one was scaled
  private boolean scaleCurrent() throws SpiException {
    int size = plan().currentSize();
    if (replicaSets.current().isEmpty()) {
      createCurrent(size);
      return false;
    }
    ObjectValue current = replicaSets.current().get();
    if (ReplicaSets.size(current) == size) {
      return false;
    }
    resize(new Resize(current, size));
    return true;
  }

  private void createCurrent(int size) throws SpiException {
    long revision = Revisions.latest(replicaSets.old()) + 1;
    ReplicaSetCreation.Outcome outcome =
        new ReplicaSetCreation(client, control, now).create(deployment, size, revision);
    deployment = outcome.deployment();
    replicaSets = replicaSets.withCurrent(outcome.replicaSet());
    setRevision(revision);
  }

  private void resize(Resize resize) throws SpiException {
    ObjectValue newest = replicaSets.newestVersionOf(resize.replicaSet());
    replicaSets = replicaSets.with(control.resize(new Resize(newest, resize.size())));
  }
}

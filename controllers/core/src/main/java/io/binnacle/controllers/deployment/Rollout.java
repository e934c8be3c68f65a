package io.binnacle.controllers.deployment;

import io.binnacle.controllers.deployment.ScalePlan.Resize;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Performs the next step of the rollout of a Deployment. When its ReplicaSets have changed, the
/// Deployment is reconciled again, which performs the following step.
final class Rollout {
  private static final String PROGRESSING = DeploymentConditions.PROGRESSING;
  private static final String PAUSED = "DeploymentPaused";

  private final Deployment stored;
  private final RolloutLimits limits;
  private final boolean isPaused;
  private final Function<ReplicaSet, List<Pod>> podsOf;
  private final TypedClient client;
  private final RolloutControl control;
  private final KubernetesFeatures features;
  private final Instant now;

  /// The Deployment with the changes of its status in this step.
  private Deployment deployment;

  private ReplicaSets replicaSets;

  /// @param podsOf returns the pods of a ReplicaSet
  Rollout(
      Deployment deployment,
      ReplicaSets replicaSets,
      Function<ReplicaSet, List<Pod>> podsOf,
      TypedClient client,
      KubernetesFeatures features,
      Instant now) {
    this.stored = deployment;
    this.limits = RolloutLimits.of(deployment);
    this.isPaused = deployment.spec().paused();
    this.podsOf = podsOf;
    this.client = client;
    this.control = new RolloutControl(client, deployment);
    this.features = features;
    this.now = now;
    this.deployment = deployment;
    this.replicaSets = replicaSets;
  }

  /// Performs the step and writes the status.
  ///
  /// @return when to reconcile the Deployment again even if no object changes
  Optional<Instant> advance() throws SpiException {
    if (stored.isBeingDeleted()) {
      updateCurrent();
      control.writeStatus(new RolloutStatus(replicaSets, features, now).withCounts(deployment));
      return Optional.empty();
    }
    recordPause();
    updateCurrent();
    if (isPaused || isScaled()) {
      // As in Kubernetes, the history limit also applies to a ReplicaSet that this step scales up.
      List<ReplicaSet> oldBeforeScaling = replicaSets.old();
      for (Resize resize : plan().rescaled()) {
        resize(resize);
      }
      if (isPaused) {
        control.deleteOldReplicaSets(oldBeforeScaling);
      }
      control.writeStatus(new RolloutStatus(replicaSets, features, now).withCounts(deployment));
      return Optional.empty();
    }
    Optional<Rollback> rollback = Rollback.of(deployment, replicaSets, features.version());
    if (rollback.isPresent()) {
      client.update(rollback.get().deployment());
      client.recordEvent(
          stored, rollback.get().type(), rollback.get().reason(), rollback.get().message());
      return Optional.empty();
    }
    if (limits.isRollingUpdate()) {
      rollingUpdate();
    } else if (stored.spec().strategy().type().equals("Recreate")) {
      recreate();
    } else {
      throw new SpiException(
          ErrorKind.CALLER,
          "UNKNOWN_STRATEGY",
          "unexpected deployment strategy type: " + stored.spec().strategy().type());
    }
    Deployment updated =
        new RolloutStatus(replicaSets, features, now).withCountsAndConditions(deployment);
    // Without replicas, the status is complete while old pods terminate. Recreate finds those pods
    // through their ReplicaSets.
    if (RolloutStatus.isComplete(updated) && (limits.isRollingUpdate() || !hasOldPods())) {
      control.deleteOldReplicaSets(replicaSets.old());
    }
    control.writeStatus(updated);
    return RolloutStatus.progressTimeout(updated);
  }

  private ScalePlan plan() {
    return new ScalePlan(limits, replicaSets, stored.status().replicas());
  }

  /// Records when a Deployment is paused and resumed, so that the pause does not count as time
  /// without progress.
  private void recordPause() {
    boolean wasPaused = DeploymentConditions.hasReason(deployment, PROGRESSING, PAUSED);
    if (limits.progressDeadline().isEmpty()
        || isPaused == wasPaused
        || DeploymentConditions.hasReason(deployment, PROGRESSING, RolloutStatus.TIMED_OUT)) {
      return;
    }
    setProgress(
        "Unknown",
        isPaused ? PAUSED : "DeploymentResumed",
        isPaused ? "Deployment is paused" : "Deployment is resumed");
  }

  private void setProgress(String status, String reason, String message) {
    deployment =
        DeploymentConditions.with(
            deployment, Conditions.of(PROGRESSING, status, reason, message), now);
  }

  /// Updates the current ReplicaSet: sets the latest revision, and the annotations and
  /// `minReadySeconds` of the Deployment.
  private void updateCurrent() throws SpiException {
    if (replicaSets.current().isEmpty()) {
      return;
    }
    ReplicaSet current = replicaSets.current().get();
    ReplicaSet marked =
        Revisions.withRevision(
                current, stored, Revisions.latest(replicaSets.old()) + 1, features.version())
            .withSpec(spec -> spec.withMinReadySeconds(stored.spec().minReadySeconds()));
    if (!marked.equals(current)) {
      marked = client.update(marked);
      replicaSets = replicaSets.with(marked);
    }
    setRevision(Revisions.of(marked));
    if (limits.progressDeadline().isPresent()
        && Conditions.find(deployment, PROGRESSING).isEmpty()) {
      setProgress("True", "FoundNewReplicaSet", "Found new replica set \"" + marked.name() + "\"");
    }
  }

  /// Sets the revision in the annotation of the Deployment, which is written together with the
  /// status.
  private void setRevision(long revision) {
    deployment = deployment.withAnnotation(Revisions.REVISION, Long.toString(revision));
  }

  /// Whether `spec.replicas` has changed since the ReplicaSets were scaled last.
  private boolean isScaled() {
    return replicaSets.active().stream()
        .flatMap(replicaSet -> Revisions.desiredReplicas(replicaSet).stream())
        .anyMatch(desired -> desired != limits.replicas());
  }

  private void rollingUpdate() throws SpiException {
    if (scaleCurrent()) {
      return;
    }
    try {
      for (Resize resize : plan().scaledDownOld()) {
        resize(resize);
      }
    } catch (ApiFailure e) {
      // Only the step that creates a ReplicaSet starts the progress deadline; a retry does not.
      control.writeStatus(deployment);
      throw e;
    }
  }

  /// Deletes all old pods before new ones are created.
  private void recreate() throws SpiException {
    boolean isReduced = false;
    for (ReplicaSet replicaSet : replicaSets.old()) {
      if (ReplicaSets.size(replicaSet) > 0) {
        resize(new Resize(replicaSet, 0));
        isReduced = true;
      }
    }
    if (!isReduced && !hasOldPods()) {
      scaleCurrent();
    }
  }

  private boolean hasOldPods() {
    return replicaSets.old().stream()
        .anyMatch(
            replicaSet ->
                replicaSet.status().replicas() > 0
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
    ReplicaSet current = replicaSets.current().get();
    if (ReplicaSets.size(current) == size) {
      return false;
    }
    resize(new Resize(current, size));
    return true;
  }

  private void createCurrent(int size) throws SpiException {
    long revision = Revisions.latest(replicaSets.old()) + 1;
    ReplicaSetCreation.Outcome outcome =
        new ReplicaSetCreation(client, control, features.version(), now)
            .create(deployment, size, revision);
    deployment = outcome.deployment();
    replicaSets = replicaSets.withCurrent(outcome.replicaSet());
    setRevision(revision);
  }

  private void resize(Resize resize) throws SpiException {
    ReplicaSet newest = replicaSets.newestVersionOf(resize.replicaSet());
    replicaSets = replicaSets.with(control.resize(new Resize(newest, resize.size())));
  }
}

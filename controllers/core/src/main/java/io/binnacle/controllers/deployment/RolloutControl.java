package io.binnacle.controllers.deployment;

import io.binnacle.controllers.deployment.ScalePlan.Resize;
import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.OptionalLong;

/// Writes the changes of a rollout: scales ReplicaSets, deletes old ones, and updates the status of
/// the Deployment.
record RolloutControl(ControllerClient client, DeploymentSpec spec) {

  /// Gives a ReplicaSet its new size.
  ///
  /// @return its new state
  ObjectValue resize(Resize resize) throws SpiException {
    ObjectValue before = resize.replicaSet();
    ObjectValue resized =
        Revisions.withReplicas(before, spec).withAt(Value.of(resize.size()), "spec", "replicas");
    if (resized.equals(before)) {
      return before;
    }
    ObjectValue updated = client.update(ReplicaSets.RESOURCE, "", resized);
    recordScaling(before, ReplicaSets.size(before), resize.size());
    return updated;
  }

  void recordScaling(ObjectValue replicaSet, int from, int to) {
    if (from != to) {
      client.recordEvent(
          spec.deployment(),
          EventType.NORMAL,
          "ScalingReplicaSet",
          "Scaled %s replica set %s from %d to %d"
              .formatted(from < to ? "up" : "down", ObjectMeta.name(replicaSet), from, to));
    }
  }

  /// Deletes the oldest ReplicaSets without pods if there are more than `revisionHistoryLimit`.
  void deleteOldReplicaSets(List<ObjectValue> old) throws SpiException {
    OptionalLong limit = spec.historyLimit();
    if (limit.isEmpty()) {
      return;
    }
    List<ObjectValue> byRevision =
        old.stream()
            .filter(replicaSet -> !ObjectMeta.isBeingDeleted(replicaSet))
            .sorted(Revisions.ORDER)
            .toList();
    long surplus = Math.max(0, byRevision.size() - limit.getAsLong());
    for (ObjectValue replicaSet : byRevision.stream().limit(surplus).toList()) {
      if (isUnused(replicaSet)) {
        delete(replicaSet);
      }
    }
  }

  private static boolean isUnused(ObjectValue replicaSet) {
    return ReplicaSets.size(replicaSet) == 0
        && ReplicaSets.status(replicaSet, "replicas") == 0
        && ReplicaSets.status(replicaSet, "observedGeneration")
            >= ObjectMeta.generation(replicaSet);
  }

  private void delete(ObjectValue replicaSet) throws SpiException {
    try {
      client.delete(
          ReplicaSets.RESOURCE, ObjectMeta.key(replicaSet), ObjectMeta.deleteOptions(replicaSet));
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        throw e;
      }
    }
  }

  /// Writes a new state of the Deployment's status and annotations, if it differs from the stored
  /// one.
  void writeStatus(ObjectValue updated) throws SpiException {
    if (!updated.equals(spec.deployment())) {
      var _ = client.update(DeploymentController.RESOURCE, "status", updated);
    }
  }
}

package io.binnacle.controllers.deployment;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.Conditions.Condition;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.Optional;

/// Creates the ReplicaSet for a new template.
record ReplicaSetCreation(ControllerClient client, RolloutControl control, Instant now) {

  /// A new ReplicaSet, and the Deployment with the resulting changes of its status.
  record Outcome(ObjectValue deployment, ObjectValue replicaSet) {}

  /// Creates the ReplicaSet. If another one has its name, the next hash is tried.
  Outcome create(ObjectValue deployment, int size, long revision) throws SpiException {
    ObjectValue owner = deployment;
    while (true) {
      ObjectValue replicaSet = NewReplicaSet.of(owner, size, revision);
      try {
        ObjectValue created =
            client.create(ReplicaSets.RESOURCE, ObjectMeta.namespace(owner), replicaSet);
        control.recordScaling(created, 0, size);
        String message = "Created new replica set \"" + ObjectMeta.name(created) + "\"";
        return new Outcome(withProgress(owner, "True", "NewReplicaSetCreated", message), created);
      } catch (ApiFailure e) {
        if (!e.status().reason().equals("AlreadyExists")) {
          reportFailure(owner, replicaSet, e);
          throw e;
        }
        Optional<ObjectValue> existing = findOwn(owner, replicaSet);
        if (existing.isPresent()) {
          return new Outcome(owner, existing.get());
        }
        long collisions = owner.integer("status", "collisionCount").orElse(0L);
        owner = owner.withAt(Value.of(collisions + 1), "status", "collisionCount");
      }
    }
  }

  private ObjectValue withProgress(
      ObjectValue deployment, String status, String reason, String message) {
    return DeploymentConditions.with(
        deployment, new Condition(DeploymentConditions.PROGRESSING, status, reason, message), now);
  }

  /// Returns the existing ReplicaSet with the name if it has the template and belongs to the
  /// Deployment.
  private Optional<ObjectValue> findOwn(ObjectValue deployment, ObjectValue replicaSet)
      throws SpiException {
    return client
        .fetch(ReplicaSets.RESOURCE, ObjectMeta.key(replicaSet), "")
        .filter(other -> ReplicaSets.hasTemplateOf(deployment, other))
        .filter(
            other ->
                OwnerReference.controllerOf(other)
                    .filter(owner -> owner.uid().equals(ObjectMeta.uid(deployment)))
                    .isPresent());
  }

  private void reportFailure(ObjectValue deployment, ObjectValue replicaSet, ApiFailure failure)
      throws SpiException {
    if (ApiFailures.isNamespaceTerminating(failure)) {
      return;
    }
    String reason = "ReplicaSetCreateError";
    String message =
        "Failed to create new replica set \"%s\": %s"
            .formatted(ObjectMeta.name(replicaSet), failure.getMessage());
    client.recordEvent(deployment, EventType.WARNING, reason, message);
    if (control.spec().progressDeadline().isPresent()) {
      control.writeStatus(withProgress(deployment, "False", reason, message));
    }
  }
}

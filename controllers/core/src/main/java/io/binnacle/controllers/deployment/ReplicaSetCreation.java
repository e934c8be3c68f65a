package io.binnacle.controllers.deployment;

import io.binnacle.controllers.common.ApiFailures;
import io.binnacle.controllers.common.ContentHash;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.DeploymentSpec;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.ReplicaSetSpec;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Creates the ReplicaSet for a new template.
record ReplicaSetCreation(
    TypedClient client, RolloutControl control, KubernetesVersion version, Instant now) {
  private static final int MAX_NAME = 253;

  /// A new ReplicaSet, and the Deployment with the resulting changes of its status.
  record Outcome(Deployment deployment, ReplicaSet replicaSet) {}

  /// Creates the ReplicaSet. If another one has its name, the next hash is tried.
  Outcome create(Deployment deployment, int size, long revision) throws SpiException {
    Deployment owner = deployment;
    while (true) {
      ReplicaSet replicaSet = replicaSetOf(owner, size, revision);
      try {
        ReplicaSet created = client.create(replicaSet);
        control.recordScaling(created, 0, size);
        String message = "Created new replica set \"" + created.name() + "\"";
        return new Outcome(withProgress(owner, "True", "NewReplicaSetCreated", message), created);
      } catch (ApiFailure e) {
        if (!e.status().reason().equals("AlreadyExists")) {
          reportFailure(owner, replicaSet, e);
          throw e;
        }
        Optional<ReplicaSet> existing = findOwn(owner, replicaSet);
        if (existing.isPresent()) {
          return new Outcome(owner, existing.get());
        }
        int collisions = owner.status().collisionCount().orElse(0);
        owner = owner.withStatus(status -> status.withCollisionCount(collisions + 1));
      }
    }
  }

  /// Returns a ReplicaSet whose name depends only on the template and on `status.collisionCount`.
  private ReplicaSet replicaSetOf(Deployment deployment, int size, long revision) {
    DeploymentSpec spec = deployment.spec();
    OptionalLong collisions =
        deployment.status().collisionCount().stream().mapToLong(count -> count).findAny();
    String hash = ContentHash.of(spec.template().json(), collisions);
    String name = deployment.name();
    String prefix = name.substring(0, Math.min(name.length(), MAX_NAME - 1 - hash.length()));
    Map<String, String> labels =
        spec.template().metadata().labels().with(ReplicaSets.HASH_LABEL, hash);
    Map<String, String> selected = spec.selector().matchLabels().with(ReplicaSets.HASH_LABEL, hash);
    ReplicaSet replicaSet =
        new ReplicaSet()
            .withMetadata(
                new ObjectMeta()
                    .withName(prefix + "-" + hash)
                    .withNamespace(deployment.namespace())
                    .withLabels(labels)
                    .withOwnerReferences(List.of(deployment.asControllerRef())))
            .withSpec(
                new ReplicaSetSpec()
                    .withReplicas(size)
                    .withMinReadySeconds(spec.minReadySeconds())
                    .withSelector(spec.selector().withMatchLabels(selected))
                    .withTemplate(spec.template().withMetadata(meta -> meta.withLabels(labels))));
    return Revisions.withReplicas(
        Revisions.withRevision(replicaSet, deployment, revision), control.limits());
  }

  private Deployment withProgress(
      Deployment deployment, String status, String reason, String message) {
    return DeploymentConditions.with(
        deployment, Conditions.of(DeploymentConditions.PROGRESSING, status, reason, message), now);
  }

  /// Returns the existing ReplicaSet with the name if it has the template and belongs to the
  /// Deployment.
  private Optional<ReplicaSet> findOwn(Deployment deployment, ReplicaSet replicaSet)
      throws SpiException {
    return client
        .fetch(ReplicaSet.TYPE, replicaSet.key())
        .filter(
            other ->
                ReplicaSets.hasTemplateOf(deployment, other, version)
                    && other.isControlledBy(deployment));
  }

  private void reportFailure(Deployment deployment, ReplicaSet replicaSet, ApiFailure failure)
      throws SpiException {
    if (ApiFailures.isNamespaceTerminating(failure)) {
      return;
    }
    String reason = "ReplicaSetCreateError";
    String message =
        "Failed to create new replica set \"%s\": %s"
            .formatted(replicaSet.name(), failure.getMessage());
    client.recordEvent(deployment, EventType.WARNING, reason, message);
    if (control.limits().progressDeadline().isPresent()) {
      control.writeStatus(withProgress(deployment, "False", reason, message));
    }
  }
}

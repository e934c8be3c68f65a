package io.binnacle.controllers.deployment;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;

import io.binnacle.controllers.common.ContentHash;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
import java.util.stream.IntStream;

/// Creates the ReplicaSet for a new template.
final class ReplicaSetCreation {
  private static final int MAX_NAME = 253;
  private static final String LOSES_FIELDS =
      "new ReplicaSets lose fields of the pod template; remove the fields of disabled feature gates from the Deployment, or restart its rollout if the cause is gone";

  private final TypedClient client;
  private final RolloutControl control;
  private final KubernetesVersion version;
  private final Instant now;

  ReplicaSetCreation(
      TypedClient client, RolloutControl control, KubernetesVersion version, Instant now) {
    this.client = client;
    this.control = control;
    this.version = version;
    this.now = now;
  }

  /// A new ReplicaSet, and the Deployment with the resulting changes of its status.
  record Outcome(Deployment deployment, ReplicaSet replicaSet) {}

  /// Creates the ReplicaSet. If another one has its name, the next hash is tried.
  Outcome create(Deployment deployment, int size, long revision) throws SpiException {
    Deployment owner = deployment;
    while (true) {
      ReplicaSet replicaSet = replicaSetOf(owner, size, revision, version);
      try {
        ReplicaSet created = client.create(replicaSet);
        control.recordScaling(created, 0, size);
        String message = "Created new replica set \"" + created.name() + "\"";
        return new Outcome(withProgress(owner, "True", "NewReplicaSetCreated", message), created);
      } catch (ApiFailure e) {
        if (!e.status().reason().equals("AlreadyExists")) {
          if (!NAMESPACE_TERMINATING.matches(e)) {
            reportFailure(owner, replicaSet, String.valueOf(e.getMessage()));
          }
          throw e;
        }
        Optional<ReplicaSet> existing = findOwn(owner, replicaSet);
        if (existing.isPresent() && ReplicaSets.hasTemplateOf(owner, existing.get(), version)) {
          return new Outcome(owner, existing.get());
        }
        if (existing.isPresent() && losesFieldsAgain(owner, existing.get())) {
          reportFailure(owner, replicaSet, LOSES_FIELDS);
          throw SpiException.misconfigured(LOSES_FIELDS);
        }
        int collisions = owner.status().collisionCount().orElse(0);
        owner = owner.withStatus(status -> status.withCollisionCount(collisions + 1));
      }
    }
  }

  /// Returns a ReplicaSet whose name depends only on the template and on `status.collisionCount`.
  static ReplicaSet replicaSetOf(
      Deployment deployment, int size, long revision, KubernetesVersion version) {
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
        Revisions.withRevision(replicaSet, deployment, revision, version),
        RolloutLimits.of(deployment));
  }

  private Deployment withProgress(
      Deployment deployment, String status, String reason, String message) {
    return DeploymentConditions.with(
        deployment, Conditions.of(DeploymentConditions.PROGRESSING, status, reason, message), now);
  }

  /// Returns the existing ReplicaSet with the name if it belongs to the Deployment.
  private Optional<ReplicaSet> findOwn(Deployment deployment, ReplicaSet replicaSet)
      throws SpiException {
    return client
        .fetch(ReplicaSet.TYPE, replicaSet.key())
        .filter(other -> other.isControlledBy(deployment));
  }

  /// Whether a ReplicaSet lacks fields of the template, as does the one with the previous hash. A
  /// Deployment keeps the field of a gate that was disabled later, but new ReplicaSets lose it.
  /// Each further hash would add one that never matches.
  private boolean losesFieldsAgain(Deployment deployment, ReplicaSet existing) throws SpiException {
    int collisions = deployment.status().collisionCount().orElse(0);
    ObjectValue kept = ReplicaSets.withoutHash(existing.spec().template()).json();
    if (collisions == 0 || !isPartOf(kept, deployment.spec().template().json())) {
      return false;
    }
    Deployment earlier =
        collisions == 1
            ? Deployment.of(deployment.json().withoutAt("status", "collisionCount"))
            : deployment.withStatus(status -> status.withCollisionCount(collisions - 1));
    return findOwn(deployment, replicaSetOf(earlier, 0, 0, version))
        .filter(other -> ReplicaSets.withoutHash(other.spec().template()).json().equals(kept))
        .isPresent();
  }

  private static boolean isPartOf(Value part, Value whole) {
    return switch (part) {
      case ObjectValue some when whole instanceof ObjectValue all ->
          IntStream.range(0, some.size())
              .allMatch(
                  i -> isPartOf(some.valueAt(i), all.get(some.nameAt(i)).orElse(NullValue.NULL)));
      case ListValue some when whole instanceof ListValue all ->
          some.stream().allMatch(item -> all.stream().anyMatch(other -> isPartOf(item, other)));
      default -> part.equals(whole);
    };
  }

  private void reportFailure(Deployment deployment, ReplicaSet replicaSet, String cause)
      throws SpiException {
    String reason = "ReplicaSetCreateError";
    String message =
        "Failed to create new replica set \"%s\": %s".formatted(replicaSet.name(), cause);
    client.recordEvent(deployment, EventType.WARNING, reason, message);
    if (control.limits().progressDeadline().isPresent()) {
      control.writeStatus(withProgress(deployment, "False", reason, message));
    }
  }
}

package io.binnacle.controllers.deployment;

import io.binnacle.controllers.meta.ContentHash;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.OptionalLong;

/// Builds the ReplicaSet for a new template.
final class NewReplicaSet {
  private static final int MAX_NAME = 253;

  private NewReplicaSet() {}

  /// Returns a ReplicaSet whose name depends only on the template and on `status.collisionCount`.
  static ObjectValue of(ObjectValue deployment, int replicas, long revision) {
    ObjectValue template = deployment.object("spec", "template").orElse(ObjectValue.empty());
    String hash =
        ContentHash.of(
            template,
            deployment
                .integer("status", "collisionCount")
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty()));
    ObjectValue labeled =
        template.withAt(Value.of(hash), "metadata", "labels", ReplicaSets.HASH_LABEL);
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", name(ObjectMeta.name(deployment), hash))
            .put("namespace", ObjectMeta.namespace(deployment))
            .put("labels", ObjectMeta.labels(labeled))
            .put(
                "ownerReferences",
                ListValue.of(
                    OwnerReference.controller(DeploymentController.KIND, deployment).toValue()))
            .build();
    ObjectValue.Builder spec = ObjectValue.builder().put("replicas", replicas);
    deployment
        .at("spec", "minReadySeconds")
        .ifPresent(seconds -> spec.put("minReadySeconds", seconds));
    spec.put(
        "selector",
        deployment
            .object("spec", "selector")
            .orElse(ObjectValue.empty())
            .withAt(Value.of(hash), "matchLabels", ReplicaSets.HASH_LABEL));
    ObjectValue replicaSet =
        ObjectValue.builder()
            .put("apiVersion", ReplicaSets.KIND.apiVersion())
            .put("kind", ReplicaSets.KIND.kind())
            .put("metadata", metadata)
            .put("spec", spec.put("template", labeled).build())
            .build();
    return Revisions.withReplicas(
        Revisions.withRevision(replicaSet, deployment, revision), new DeploymentSpec(deployment));
  }

  private static String name(String deployment, String hash) {
    int maxPrefix = MAX_NAME - 1 - hash.length();
    return (deployment.length() > maxPrefix ? deployment.substring(0, maxPrefix) : deployment)
        + "-"
        + hash;
  }
}

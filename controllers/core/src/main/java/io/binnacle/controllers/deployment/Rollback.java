package io.binnacle.controllers.deployment;

import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.core.v1.PodTemplateSpec;
import java.util.Comparator;
import java.util.Optional;

/// A rollback to an earlier template that a Deployment requests by the annotation
/// `deprecated.deployment.rollback.to`. Only clients of the first versions of the API use it:
/// `kubectl rollout undo` changes the template itself.
///
/// @param deployment the Deployment without the annotation, and with the earlier template if it was
///   found
record Rollback(Deployment deployment, EventType type, String reason, String message) {
  static final String ANNOTATION = "deprecated.deployment.rollback.to";

  /// Returns the rollback that the annotation of a Deployment requests; empty if it has none.
  static Optional<Rollback> of(
      Deployment deployment, ReplicaSets replicaSets, KubernetesVersion version) {
    return deployment
        .annotation(ANNOTATION)
        .filter(revision -> revision.matches("\\d{1,18}"))
        .map(revision -> to(Long.parseLong(revision), deployment, replicaSets, version));
  }

  private static Rollback to(
      long requested, Deployment deployment, ReplicaSets replicaSets, KubernetesVersion version) {
    Deployment withoutRequest = deployment.withoutAnnotation(ANNOTATION);
    long revision = requested == 0 ? previous(replicaSets) : requested;
    Optional<ReplicaSet> target =
        replicaSets.all().stream()
            .filter(replicaSet -> revision != 0 && Revisions.of(replicaSet) == revision)
            .findFirst();
    if (target.isEmpty()) {
      return new Rollback(
          withoutRequest,
          EventType.WARNING,
          "DeploymentRollbackRevisionNotFound",
          revision == 0
              ? "Unable to find last revision."
              : "Unable to find the revision to rollback to.");
    }
    String name = "deployment \"" + deployment.name() + "\"";
    if (ReplicaSets.hasTemplateOf(deployment, target.get(), version)) {
      return new Rollback(
          withoutRequest,
          EventType.WARNING,
          "DeploymentRollbackTemplateUnchanged",
          "The rollback revision contains the same template as current " + name);
    }
    PodTemplateSpec template = ReplicaSets.withoutHash(target.get().spec().template());
    Deployment restored =
        Revisions.copyAnnotations(
                target.get(), Revisions.withoutSharedAnnotations(withoutRequest, version), version)
            .withSpec(spec -> spec.withTemplate(template));
    return new Rollback(
        restored,
        EventType.NORMAL,
        "DeploymentRollback",
        "Rolled back " + name + " to revision " + revision);
  }

  /// Returns the revision before the latest; 0 if there is none.
  private static long previous(ReplicaSets replicaSets) {
    return replicaSets.all().stream()
        .map(Revisions::of)
        .sorted(Comparator.reverseOrder())
        .skip(1)
        .findFirst()
        .orElse(0L);
  }
}

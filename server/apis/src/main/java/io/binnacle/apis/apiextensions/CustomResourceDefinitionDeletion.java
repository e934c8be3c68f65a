package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeletionPreconditions;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.DeletionPlan;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides what the first deletion of a CustomResourceDefinition does: the CRD becomes Terminating
/// and gets a finalizer, so that it stays until its objects are deleted. Pure.
record CustomResourceDefinitionDeletion(KubernetesVersion version) implements DeletionStrategy {
  private static final String FINALIZER = "customresourcecleanup.apiextensions.k8s.io";

  @Override
  public DeletionPlan plan(
      RequestTarget target, ObjectValue crd, DeleteOptions options, Instant now) {
    Optional<String> unmet = DeletionPreconditions.unmet(crd, options);
    if (unmet.isPresent()) {
      throw ApiErrors.conflict(
          target.definition().address(), Metadata.name(crd), word(unmet.get()));
    }
    if (Metadata.isBeingDeleted(crd)) {
      return DeletionStrategy.super.plan(target, crd, options, now);
    }
    List<String> finalizers = new ArrayList<>(Metadata.finalizers(crd));
    if (!finalizers.contains(FINALIZER)) {
      finalizers.add(FINALIZER);
    }
    List<Value> conditions = new ArrayList<>(crd.items("status", "conditions"));
    conditions.removeIf(
        value ->
            value instanceof ObjectValue condition
                && condition.text("type").orElse("").equals("Terminating"));
    conditions.add(
        ObjectValue.builder()
            .put("type", "Terminating")
            .put("status", "True")
            .put("lastTransitionTime", now.toString())
            .put("reason", "InstanceDeletionPending")
            .put(
                "message",
                "CustomResourceDefinition marked for deletion; CustomResource deletion will begin"
                    + " soon")
            .build());
    return new DeletionPlan.Mark(
        Metadata.withFinalizers(crd, finalizers)
            .withAt(Value.of(now.toString()), "metadata", "deletionTimestamp")
            .withAt(new ListValue(conditions), "status", "conditions"));
  }

  private String word(String message) {
    return VersionChange.CRD_PRECONDITION_LOWERCASE.isIn(version)
        ? message.replaceFirst("^Precondition", "precondition")
        : message;
  }

  /// As upstream, the options always have the UID as a precondition.
  @Override
  public DeleteOptions optionsForAdmission(
      RequestTarget target, ObjectValue crd, DeleteOptions options) {
    DeleteOptions seen =
        Metadata.isBeingDeleted(crd) ? options.withoutNegativeGracePeriod() : options;
    return seen.withUid(Metadata.uid(crd));
  }
}

package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apis.validation.DeletionPreconditions;
import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.DeletionPlan;
import io.binnacle.kernel.operation.DeletionStrategy;
import io.binnacle.kernel.operation.GarbageCollectionFinalizers;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.strategy.KindTraits.DefaultPropagation;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.Optional;

/// Decides what the deletion of a Namespace does: the Namespace becomes Terminating and stays until
/// the namespace controller has deleted its objects. Pure.
final class NamespaceDeletion implements DeletionStrategy {

  @Override
  public DeletionPlan plan(
      RequestTarget target, ObjectValue namespace, DeleteOptions options, Instant now) {
    Optional<String> unmet = DeletionPreconditions.unmet(namespace, options);
    if (unmet.isPresent()) {
      throw ApiErrors.conflict(
          target.definition().address(), Metadata.name(namespace), unmet.get());
    }
    if (Metadata.isBeingDeleted(namespace)) {
      return hasOwnFinalizers(namespace)
          ? new DeletionPlan.Mark(namespace)
          : DeletionStrategy.super.plan(target, namespace, options, now);
    }
    ObjectValue terminating =
        namespace
            .withAt(Value.of(now.toString()), "metadata", "deletionTimestamp")
            .withAt(Value.of("Terminating"), "status", "phase");
    return new DeletionPlan.Mark(
        GarbageCollectionFinalizers.finalizers(
                terminating, withPolicy(options), DefaultPropagation.BACKGROUND)
            .map(f -> Metadata.withFinalizers(terminating, f))
            .orElse(terminating));
  }

  /// For a Namespace alone, upstream takes `orphanDependents: false` for foreground deletion.
  private static DeleteOptions withPolicy(DeleteOptions options) {
    return options.orphanDependents().orElse(true)
        ? options
        : DeleteOptions.of(ObjectValue.of("propagationPolicy", Value.of("Foreground")));
  }

  @Override
  public boolean hasOwnFinalizers(ObjectValue namespace) {
    return !namespace.items("spec", "finalizers").isEmpty();
  }

  /// As upstream, the options always have the UID as a precondition.
  @Override
  public DeleteOptions optionsForAdmission(
      RequestTarget target, ObjectValue namespace, DeleteOptions options) {
    DeleteOptions seen =
        Metadata.isBeingDeleted(namespace) ? options.withoutNegativeGracePeriod() : options;
    return seen.uid().isEmpty() ? seen.withUid(Metadata.uid(namespace)) : seen;
  }
}

package io.binnacle.kernel.operation;

import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.strategy.KindTraits.DefaultPropagation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;

/// Decides what the deletion of a Namespace does: the Namespace becomes Terminating and stays until
/// the namespace controller has deleted its objects. Pure.
final class NamespaceDeletion {
  private NamespaceDeletion() {}

  static boolean appliesTo(ResourceDefinition definition) {
    return definition.address().qualifiedResource().equals("namespaces");
  }

  static DeletionPlan plan(
      ObjectValue namespace, GroupVersionResource resource, DeleteOptions options, Instant now) {
    PreconditionErrors.throwIfUnmet(namespace, resource, options);
    if (Metadata.isBeingDeleted(namespace)) {
      boolean hasFinalizers =
          !namespace.items("spec", "finalizers").isEmpty()
              || !Metadata.finalizers(namespace).isEmpty();
      return hasFinalizers ? new DeletionPlan.Mark(namespace) : new DeletionPlan.Remove(namespace);
    }
    ObjectValue terminating =
        namespace
            .withAt(Value.of(now.toString()), "metadata", "deletionTimestamp")
            .withAt(Value.of("Terminating"), "status", "phase");
    return new DeletionPlan.Mark(
        GarbageCollectionFinalizers.finalizers(terminating, options, DefaultPropagation.BACKGROUND)
            .map(f -> Metadata.withFinalizers(terminating, f))
            .orElse(terminating));
  }
}

package io.binnacle.cluster.upgrade;

import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Effect;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// Compares all stored objects with another version, in parts that each fit into a request.
/// Confined to one thread.
record CompatibilityScan(StoredObjects objects, ObjectCompatibilityCheck comparison) {
  /// Returns the [CompatibilityFindings] of the next objects, and `continue` if more may follow.
  ///
  /// @param position the last `continue`; empty to begin
  /// @param deadline when to stop; at least one object is compared
  ObjectValue next(String position, Deadline deadline) {
    String[] parts = position.split(" ", 2);
    CompatibilityFindings findings = new CompatibilityFindings();
    for (ServedResource resource : objects.resources()) {
      ResourceDefinition definition = resource.definition();
      int order = definition.storagePath().compareTo(parts[0]);
      if (order < 0) {
        continue;
      }
      String after = order == 0 && parts.length > 1 ? parts[1] : "";
      ResourceSnapshot snapshot = objects.latest(definition);
      if (after.isEmpty()) {
        Cause unreadable =
            new Cause(Effect.UNREADABLE, definition.address().qualifiedResource(), "", "");
        snapshot
            .unreadableAfter(ObjectStore.ALL_NAMESPACES, "", _ -> true)
            .forEach(object -> findings.add(unreadable, object.key()));
      }
      for (ObjectVersion object : snapshot.readableAfter(ObjectStore.ALL_NAMESPACES, after)) {
        StoredObjects.process(object, () -> comparison.causes(definition.address(), object.value()))
            .forEach(cause -> findings.add(cause, object.key()));
        if (deadline.passed()) {
          return findings
              .toJson()
              .with("continue", Value.of(definition.storagePath() + " " + object.key()));
        }
      }
    }
    return findings.toJson();
  }
}

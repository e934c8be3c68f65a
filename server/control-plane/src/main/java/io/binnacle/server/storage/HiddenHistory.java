package io.binnacle.server.storage;

import io.binnacle.dashboard.history.RetainedChanges;
import io.binnacle.kernel.registry.HistoryLimit;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;

/// Hides from lists and watches what the history views hide: an earlier namespace of the same name,
/// which may have had other owners, and the old Secrets of a long history. Thread-safe.
final class HiddenHistory implements HistoryLimit {
  private final ObjectStore objects;
  private final RetainedChanges changes;
  private final ResourceDefinition namespaces;

  HiddenHistory(ObjectStore objects, RetainedChanges changes, ResourceDefinition namespaces) {
    this.objects = objects;
    this.changes = changes;
    this.namespaces = namespaces;
  }

  @Override
  public long hiddenUpTo(
      ResourceDefinition resource, String namespace, long requested, Deadline deadline) {
    // Most requests are newer than the namespace's last change, and need no read from the store.
    long namespaceStart =
        objects
            .cachedReadable(namespaces, new ObjectKey("", namespace))
            .filter(present -> present.revision() > requested)
            .map(present -> changes.namespaceStart(namespace, present.revision(), deadline))
            .orElse(0L);
    return Math.max(namespaceStart, changes.valuesStart(resource.address()));
  }
}

package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.memory.HeapSize;
import io.binnacle.apimachinery.memory.ObjectMemory;
import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.CooperativeYield;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/// The retained revisions of the newest object with a name. An earlier object with that name may
/// have belonged to another user, so its revisions are left out.
public final class RevisionHistory {
  static final int MAX_REVISIONS = 200;
  private static final long MAX_BYTES = 16 << 20;
  private static final int MAX_VALUE_LENGTH = 10_000;

  private record Change(long revision, Event event) {
    long bytes() {
      return RetainedChanges.bytesOf(event);
    }

    long heapSize() {
      return RetainedChanges.entries(event)
          .mapToLong(entry -> HeapSize.ofText(entry.value().unsafeArray(), /* isJson= */ true))
          .sum();
    }
  }

  private final Deque<Change> newest = new ArrayDeque<>();
  private final RequestMemory memory = RequestMemory.current();
  private long bytes;
  private long lastDropped;

  private RevisionHistory() {}

  /// Returns the revisions up to `last`, the oldest first, and in `horizon` the revision after
  /// which none is missing. The caller has authorized the read.
  public static ObjectValue read(
      RetainedChanges changes,
      ServedResource resource,
      ObjectKey key,
      long last,
      boolean showsSecretValues,
      Deadline deadline) {
    ResourceDefinition definition = resource.definition();
    RevisionHistory history = new RevisionHistory();
    KeyRange range = KeyRange.single(Bytes.utf8(ObjectStore.keyOf(definition, key)));
    long compacted = changes.read(range, 0, last, deadline, history::add);
    Revision.Detail detail =
        new Revision.Detail(
            ObjectDiff.MAX_CHANGES,
            MAX_VALUE_LENGTH,
            SecretValues.isSecret(definition.address()) && !showsSecretValues);
    List<Value> revisions = new ArrayList<>();
    for (List<Change> batch : HeapSize.batches(List.copyOf(history.newest), Change::heapSize)) {
      ObjectMemory.reserveToRead(batch.stream().mapToLong(Change::heapSize).sum());
      for (Revision revision : served(batch, resource.storageConversion())) {
        CooperativeYield.giveWay();
        revisions.add(revision.toJson(changes.timeOf(revision.number()), detail));
      }
    }
    return ObjectValue.builder()
        .put("revisions", new ListValue(revisions))
        .put("horizon", changes.horizon(Math.max(compacted, history.lastDropped)))
        .build();
  }

  private boolean add(long revision, Event event) {
    if (event instanceof Event.Put put && put.created()) {
      newest.clear();
      memory.release(bytes);
      bytes = 0;
      lastDropped = 0;
    }
    Change change = new Change(revision, event);
    memory.reserve(change.bytes());
    newest.addLast(change);
    bytes += change.bytes();
    while (newest.size() > MAX_REVISIONS || (bytes > MAX_BYTES && newest.size() > 1)) {
      Change dropped = newest.removeFirst();
      memory.release(dropped.bytes());
      bytes -= dropped.bytes();
      lastDropped = dropped.revision();
    }
    return true;
  }

  /// Converts the versions together, so that a conversion webhook is called once for a batch.
  private static List<Revision> served(List<Change> batch, StorageConversion conversion) {
    List<Revision> stored =
        batch.stream().map(change -> Revision.of(change.revision(), change.event())).toList();
    Iterator<ObjectValue> versions =
        conversion
            .toServed(
                stored.stream()
                    .flatMap(each -> Stream.concat(each.before().stream(), each.after().stream()))
                    .toList())
            .iterator();
    List<Revision> served = new ArrayList<>();
    for (Revision revision : stored) {
      served.add(
          new Revision(
              revision.number(),
              revision.before().map(_ -> versions.next()),
              revision.after().map(_ -> versions.next())));
    }
    return served;
  }
}

package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.codec.HeapSize;
import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.apimachinery.diff.ObjectDiff;
import io.binnacle.dashboard.history.RecentChanges.Change;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The retained revisions of the newest object with a name. An earlier object with that name may
/// have belonged to another user, so its revisions are left out.
///
/// Status updates have limits of their own, so that they cannot displace the edit that caused them.
public final class RevisionHistory {
  static final int MAX_EDITS = 200;
  static final int MAX_STATUS_UPDATES = 100;
  private static final long MAX_EDIT_BYTES = 12 << 20;
  private static final long MAX_STATUS_BYTES = 4 << 20;
  private static final int MAX_VALUE_LENGTH = 10_000;

  private static final PartialJsonReader WITHOUT_STATUS =
      PartialJsonReader.without("status", "metadata.managedFields", "metadata.generation");

  private final RecentChanges edits = new RecentChanges(MAX_EDITS, MAX_EDIT_BYTES);
  private final RecentChanges statusUpdates =
      new RecentChanges(MAX_STATUS_UPDATES, MAX_STATUS_BYTES);

  /// The revisions after one, up to and including another.
  public record Range(long after, long last) {}

  /// @param horizon the revision after which none is missing
  /// @param omittedStatusUpdates how many are missing before the horizon
  /// @param revision the end of the range, after which the next request can continue
  /// @param lostStart unless the first revision is the creation, where and why the history ends
  public record Report(
      List<RevisionReport> revisions,
      Horizon horizon,
      long omittedStatusUpdates,
      long revision,
      Optional<LostStart> lostStart) {}

  record Horizon(long revision, Optional<Instant> time) {}

  private RevisionHistory() {}

  /// Returns the revisions in a range, the oldest first. The caller has authorized the read.
  public static Report read(
      RetainedChanges changes,
      ServedResource resource,
      ObjectKey key,
      Range range,
      SecretDisplay secrets,
      Deadline deadline) {
    ResourceDefinition definition = resource.definition();
    Revision.Detail detail =
        new Revision.Detail(
            ObjectDiff.MAX_CHANGES, MAX_VALUE_LENGTH, secrets.forResource(definition.address()));
    Bytes stored = Bytes.utf8(ObjectStore.keyOf(definition, key));
    RevisionHistory history = new RevisionHistory();
    long first = changes.readNewest(stored, range.after(), range.last(), deadline, history::add);
    long start = Math.max(first, history.edits.lastDropped());
    long horizon = Math.max(start, history.statusUpdates.lastDropped());
    List<Change> kept =
        Stream.concat(history.edits.stream(), history.statusUpdates.stream())
            .filter(change -> change.revision() > start)
            .sorted(Comparator.comparingLong(Change::revision))
            .toList();
    Optional<LostStart> lostStart = Optional.empty();
    if (start > range.after() && (kept.isEmpty() || !isCreation(kept.getFirst().event()))) {
      String reason = start > first ? "limit" : "compaction";
      lostStart = Optional.of(new LostStart(start, changes.timeOf(start), reason));
    }
    return new Report(
        reports(kept, changes, resource.storageConversion(), detail),
        new Horizon(horizon, changes.timeOf(horizon)),
        horizon > start ? history.statusUpdates.dropped() : 0,
        range.last(),
        lostStart);
  }

  private boolean add(long revision, Event event) {
    if (isCreation(event)) {
      edits.clear();
      statusUpdates.clear();
    }
    (changesOnlyStatus(event) ? statusUpdates : edits).add(new Change(revision, event));
    return true;
  }

  private static boolean isCreation(Event event) {
    return event instanceof Event.Put put && put.created();
  }

  /// Compares bytes, which is much faster than a diff. If it errs, a status update counts as an
  /// edit.
  private static boolean changesOnlyStatus(Event event) {
    return event instanceof Event.Put(Entry entry, Optional<Entry> previous)
        && previous.isPresent()
        && Arrays.equals(withoutStatus(previous.get()), withoutStatus(entry));
  }

  private static byte[] withoutStatus(Entry entry) {
    return WITHOUT_STATUS.filter(entry.value().unsafeArray());
  }

  private static List<RevisionReport> reports(
      List<Change> kept,
      RetainedChanges changes,
      StorageConversion conversion,
      Revision.Detail detail) {
    DeletionActors deletions = new DeletionActors(/* infersGarbageCollection= */ false);
    List<RevisionReport> revisions = new ArrayList<>();
    for (List<Change> batch : HeapSize.batches(kept, Change::heapSize)) {
      ObjectMemory.reserveToRead(batch.stream().mapToLong(Change::heapSize).sum());
      for (Revision revision : served(batch, conversion)) {
        RevisionReport report = revision.report(changes.timeOf(revision.number()), detail);
        revisions.add(
            report
                .by(changes.deleterOf(revision.number()).map(Actor::recorded))
                .attributedTo(deletions.add(revision)));
      }
    }
    return revisions;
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

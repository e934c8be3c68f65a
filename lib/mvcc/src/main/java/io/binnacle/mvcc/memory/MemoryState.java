package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LiveDataQuota;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The revisions and the quota of a [MemoryBackend].
///
/// Thread-safe. Writers hold this object's monitor from their checks until they have applied their
/// changes. Readers do not need it, since revisions are immutable.
final class MemoryState {
  private static final long FIRST_REVISION = 1;

  private final RevisionTimeline timeline;
  private final LiveDataQuota quota;
  private volatile boolean isOpen;

  private MemoryState(long revision, EntryTree entries, long compacted, long quotaBytes) {
    this.timeline =
        new RevisionTimeline(List.of(new StoreRevision(revision, entries, List.of())), compacted);
    this.quota = new LiveDataQuota(entries, quotaBytes);
  }

  static MemoryState empty() {
    return new MemoryState(FIRST_REVISION, EntryTree.empty(), 0, 0);
  }

  /// Returns a state with the newest revision of this one and no history.
  synchronized MemoryState fork() {
    StoreRevision newest = timeline.newest();
    return new MemoryState(newest.number(), newest.state().copy(), newest.number(), quota.limit());
  }

  void open() {
    isOpen = true;
  }

  /// Ends all watches, and wakes the threads that wait on this object's monitor.
  synchronized void close() {
    isOpen = false;
    timeline.close(RevisionTimeline.closedException());
    notifyAll();
  }

  boolean isOpen() {
    return isOpen;
  }

  void checkOpen() throws StorageException {
    if (!isOpen) {
      throw RevisionTimeline.closedException();
    }
  }

  RevisionTimeline timeline() {
    return timeline;
  }

  LiveDataQuota quota() {
    return quota;
  }

  StoreRevision newest() throws StorageException {
    checkOpen();
    return timeline.newest();
  }

  StoreRevision at(long revision) throws StorageException {
    checkOpen();
    if (revision < FIRST_REVISION) {
      long oldest = timeline.compactedRevision();
      throw new StorageException(
          StorageException.Code.COMPACTED,
          "revision " + revision + " is compacted; the oldest is " + oldest,
          oldest);
    }
    return timeline.at(revision);
  }

  /// Publishes the changes as a new revision, unless they change nothing.
  synchronized CommitResult.Committed apply(List<? extends Change> changes) {
    StoreRevision newest = timeline.newest();
    long number = newest.number() + 1;
    EntryTree entries = newest.state();
    List<Optional<Entry>> previous = new ArrayList<>(changes.size());
    List<Event> events = new ArrayList<>(changes.size());
    for (Change change : changes) {
      Optional<Entry> before = entries.get(change.key());
      previous.add(before);
      if (change instanceof Change.Put put) {
        Entry entry =
            new Entry(
                before.map(Entry::key).orElse(put.key()), // One copy for all versions.
                put.value(),
                before.map(Entry::createRevision).orElse(number),
                number,
                before.map(Entry::version).orElse(0L) + 1,
                put.leaseId());
        entries = entries.with(entry);
        events.add(new Event.Put(entry, before));
      } else if (before.isPresent()) {
        entries = entries.without(change.key());
        events.add(new Event.Deleted(change.key(), before));
      }
    }
    if (events.isEmpty()) {
      return new CommitResult.Committed(newest.number(), previous);
    }
    List<StoreRevision> revision = List.of(new StoreRevision(number, entries, List.copyOf(events)));
    quota.addChanges(revision);
    timeline.publish(revision);
    return new CommitResult.Committed(number, previous);
  }
}

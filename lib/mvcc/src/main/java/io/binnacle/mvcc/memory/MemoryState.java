package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LiveDataQuota;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import java.util.List;
import java.util.function.UnaryOperator;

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
      throw timeline.compactedException(revision);
    }
    return timeline.at(revision);
  }

  /// Publishes the changes as a new revision, unless they change nothing.
  synchronized CommitResult.Committed apply(List<? extends Change> changes) {
    StoreRevision.Applied applied = timeline.newest().apply(changes, UnaryOperator.identity());
    if (applied.revision().isPresent()) {
      List<StoreRevision> revision = List.of(applied.revision().get());
      quota.addChanges(revision);
      timeline.publish(revision);
    }
    return applied.result();
  }
}

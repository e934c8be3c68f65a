package io.binnacle.mvcc;

import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps the newest and the recent revisions of the store in memory, and serves watches from them.
///
/// Thread-safe. Only durable revisions are published, so no reader sees a commit that a crash could
/// undo. Either all revisions since the compaction are in memory, or only the recent ones. In the
/// second case, the [History] has all older revisions.
public final class RevisionTimeline {
  /// Beyond these two limits, the oldest revisions leave memory if the history contains them.
  private static final int MAX_RECENT_REVISIONS = 8192;

  private static final long MAX_RECENT_BYTES = 32 << 20;

  private final ReentrantLock lock = new ReentrantLock();

  /// Guarded by the lock, like all fields below that are not volatile.
  private final TreeMap<Long, StoreRevision> recent = new TreeMap<>();

  private final Set<WatchSubscription> subscriptions = new HashSet<>();
  private final Optional<History> history;

  /// The estimated memory of the replaced values that the recent revisions keep.
  private long recentBytes;

  /// The size of those values, in memory or not.
  private long replacedBytes;

  /// The last revision that the history contains.
  private long flushedRevision;

  private boolean closed;
  private volatile StoreRevision newest;

  /// The oldest revision that can be read.
  private volatile long compactedRevision;

  /// A timeline that keeps recent revisions in memory and reads the others from the history.
  public RevisionTimeline(StoreRevision loaded, long compacted, History history) {
    this(List.of(loaded), compacted, Optional.of(history));
  }

  /// A timeline that keeps every revision since the compaction in memory.
  ///
  /// @param loaded the revisions from the compacted one on, in order; at least one
  public RevisionTimeline(List<StoreRevision> loaded, long compacted) {
    this(loaded, compacted, Optional.empty());
  }

  private RevisionTimeline(List<StoreRevision> loaded, long compacted, Optional<History> history) {
    this.newest = loaded.getLast();
    this.flushedRevision = newest.number();
    this.compactedRevision = compacted;
    this.history = history;
    loaded.forEach(this::addRecent);
  }

  private void addRecent(StoreRevision revision) {
    // A restored backup jumps to its revision, and has no changes that could be undone.
    if (!recent.isEmpty() && !revision.events().isEmpty()) {
      recent.lastEntry().getValue().saveMemory(revision);
    }
    recent.put(revision.number(), revision);
    recentBytes += revision.heapBytes();
    replacedBytes += revision.replacedBytes();
  }

  private void removeOldest() {
    StoreRevision oldest = recent.pollFirstEntry().getValue();
    recentBytes -= oldest.heapBytes();
    replacedBytes -= oldest.replacedBytes();
  }

  public StoreRevision newest() {
    return newest;
  }

  /// Returns the oldest revision that can be read; 0 when nothing was ever compacted.
  public long compactedRevision() {
    return compactedRevision;
  }

  /// Returns the revisions in memory, in order.
  public List<StoreRevision> revisions() {
    lock.lock();
    try {
      return List.copyOf(recent.values());
    } finally {
      lock.unlock();
    }
  }

  /// Returns the state at a revision.
  public StoreRevision at(long revision) throws StorageException {
    StoreRevision oldest;
    lock.lock();
    try {
      checkReadable(revision);
      StoreRevision found = recent.get(revision);
      if (found != null) {
        return found;
      }
      oldest = recent.firstEntry().getValue();
    } finally {
      lock.unlock();
    }
    EntryTree state = history().at(revision, oldest);
    // Compaction may have removed rows while they were read.
    checkReadable(revision);
    return new StoreRevision(revision, state, List.of());
  }

  /// Returns the requested revision, or else the newest one.
  public StoreRevision at(OptionalLong requested) throws StorageException {
    return requested.isEmpty() ? newest() : at(requested.getAsLong());
  }

  /// Makes durable revisions visible and passes them to the watches.
  public void publish(List<StoreRevision> revisions) {
    lock.lock();
    try {
      for (StoreRevision revision : revisions) {
        addRecent(revision);
        newest = revision;
      }
      // A subscription whose queue overflows is removed from the set during this loop.
      for (WatchSubscription subscription : List.copyOf(subscriptions)) {
        subscription.offer(revisions);
      }
      evict();
    } finally {
      lock.unlock();
    }
  }

  /// Records that the history contains everything up to a revision, so that these revisions may
  /// leave memory.
  public void markFlushed(long revision) {
    lock.lock();
    try {
      flushedRevision = revision;
      evict();
    } finally {
      lock.unlock();
    }
  }

  /// Returns the size of the values that the revisions in memory have replaced.
  public long replacedBytes() {
    lock.lock();
    try {
      return replacedBytes;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the oldest revision that can stay within two limits for old revisions; 0 if all can.
  ///
  /// @param heapLimit the limit for their memory
  /// @param replacedLimit the limit for [#replacedBytes]
  public long oldestWithin(long heapLimit, long replacedLimit) {
    lock.lock();
    try {
      long heapExcess = recentBytes - heapLimit;
      long replacedExcess = replacedBytes - replacedLimit;
      for (StoreRevision revision : recent.values()) {
        if (heapExcess <= 0 && replacedExcess <= 0) {
          return revision.number() == recent.firstKey() ? 0 : revision.number();
        }
        heapExcess -= revision.heapBytes();
        replacedExcess -= revision.replacedBytes();
      }
      return newest.number();
    } finally {
      lock.unlock();
    }
  }

  /// Drops the history below a revision.
  public void compactTo(long revision) {
    lock.lock();
    try {
      compactedRevision = Math.max(compactedRevision, revision);
      while (recent.firstKey() < compactedRevision && recent.size() > 1) {
        removeOldest();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Starts a watch.
  ///
  /// @param after the revision after which the watch begins; 0 for the oldest that can be read
  public Subscription subscribe(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    lock.lock();
    try {
      if (closed) {
        throw closedException();
      }
      long from = after == 0 ? compactedRevision : after;
      if (from < compactedRevision) {
        throw compactedException(from);
      }
      StoreRevision oldest = recent.firstEntry().getValue();
      // Without a history, every revision after `from` is in memory.
      long historyEnd = history.isPresent() ? oldest.number() : from;
      WatchSubscription subscription =
          new WatchSubscription(this, range, from, newest.number(), options, listener);
      subscriptions.add(subscription);
      List<StoreRevision> later =
          List.copyOf(recent.tailMap(Math.max(from, oldest.number()), false).values());
      subscription.start(historyEnd, later);
      return subscription;
    } finally {
      lock.unlock();
    }
  }

  void remove(WatchSubscription subscription) {
    lock.lock();
    try {
      subscriptions.remove(subscription);
    } finally {
      lock.unlock();
    }
  }

  /// Ends every watch and refuses new ones.
  public void close(StorageException cause) {
    List<WatchSubscription> open;
    lock.lock();
    try {
      closed = true;
      open = List.copyOf(subscriptions);
    } finally {
      lock.unlock();
    }
    open.forEach(subscription -> subscription.end(Optional.of(cause)));
  }

  History history() {
    return history.orElseThrow(
        () -> new IllegalStateException("every revision that may be read is in memory"));
  }

  /// @throws StorageException `COMPACTED` or `FUTURE_REVISION` when the revision cannot be read
  public void checkReadable(long revision) throws StorageException {
    if (revision < compactedRevision) {
      throw compactedException(revision);
    }
    if (revision > newest.number()) {
      throw new StorageException(
          StorageException.Code.FUTURE_REVISION,
          "revision " + revision + " does not exist yet; the newest is " + newest.number(),
          newest.number());
    }
  }

  public StorageException compactedException(long revision) {
    return new StorageException(
        StorageException.Code.COMPACTED,
        "revision " + revision + " is compacted; the oldest is " + compactedRevision,
        compactedRevision);
  }

  public static StorageException closedException() {
    return new StorageException(StorageException.Code.CLOSED, "the store is closed");
  }

  /// Removes the oldest revisions from memory, if the history contains them.
  private void evict() {
    if (history.isEmpty()) {
      return;
    }
    while (recent.size() > MAX_RECENT_REVISIONS || recentBytes > MAX_RECENT_BYTES) {
      // The second becomes the oldest in memory, so the history must contain everything up to it.
      Long second = recent.higherKey(recent.firstKey());
      if (second == null || second > flushedRevision) {
        return;
      }
      removeOldest();
    }
  }
}

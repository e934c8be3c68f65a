package io.binnacle.kernel.registry;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;

/// The recent changes of all resources, in the order in which they were applied. Limits the memory
/// that all of them take together. Watches that start at an older revision read the store's
/// history. Thread-safe.
public final class RecentChanges {
  /// The part of the heap that the changes may keep from being freed.
  private static final int PART_OF_HEAP = 128;

  private static final long MIN_LIMIT = 4L << 20;
  private static final long MAX_LIMIT = 16L << 20;

  private final long limit;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<CachedChange> changes = new ArrayDeque<>();
  private long bytes;

  private record CachedChange(ResourceCache cache, ObjectChange change) {}

  public RecentChanges() {
    this(Math.clamp(Runtime.getRuntime().maxMemory() / PART_OF_HEAP, MIN_LIMIT, MAX_LIMIT));
  }

  RecentChanges(long limit) {
    this.limit = limit;
  }

  /// Adds the newest change, and lets the caches forget the oldest ones above the limit. The newest
  /// always stays.
  void add(ResourceCache cache, ObjectChange change) {
    lock.lock();
    try {
      changes.addLast(new CachedChange(cache, change));
      bytes += change.size();
      while (bytes > limit && changes.size() > 1) {
        CachedChange oldest = changes.getFirst();
        if (!oldest.cache().tryForget(oldest.change())) {
          // Another thread uses that cache: the next change tries again.
          return;
        }
        changes.removeFirst();
        bytes -= oldest.change().size();
      }
    } finally {
      lock.unlock();
    }
  }
}

package io.binnacle.mvcc.commit;

import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Tracks the size of the replaced entries that a store keeps until a compaction. Thread-safe.
public final class HistorySize {
  /// Revisions are counted in parts of this size, so that a long history takes little memory here.
  private static final long PART_BYTES = 256 << 10;

  /// Consecutive revisions, and the size of the entries that they replaced.
  private record Part(long lastRevision, long bytes) {}

  private final Deque<Part> parts = new ArrayDeque<>();
  private long totalBytes;

  /// Counts an entry that a revision replaced or deleted. Revisions must not decrease.
  public synchronized void add(long revision, Entry replaced) {
    long bytes = (long) replaced.key().length() + replaced.value().length();
    boolean lastHasRoom = !parts.isEmpty() && parts.getLast().bytes() < PART_BYTES;
    long earlier = lastHasRoom ? parts.removeLast().bytes() : 0;
    parts.addLast(new Part(revision, earlier + bytes));
    totalBytes += bytes;
  }

  void addChanges(List<StoreRevision> revisions) {
    for (StoreRevision revision : revisions) {
      for (Event event : revision.events()) {
        event.previous().ifPresent(replaced -> add(revision.number(), replaced));
      }
    }
  }

  /// Stops counting the history that a compaction has dropped.
  synchronized void forgetUpTo(long compactedRevision) {
    while (!parts.isEmpty() && parts.getFirst().lastRevision() <= compactedRevision) {
      totalBytes -= parts.removeFirst().bytes();
    }
  }

  /// Returns the revision to compact to, so that the history fits into a size; 0 if it does.
  synchronized long oldestWithin(long maxBytes) {
    long excess = totalBytes - maxBytes;
    long oldest = 0;
    for (Part part : parts) {
      if (excess <= 0) {
        break;
      }
      excess -= part.bytes();
      oldest = part.lastRevision();
    }
    return oldest;
  }
}

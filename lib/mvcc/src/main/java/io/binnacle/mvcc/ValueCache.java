package io.binnacle.mvcc;

import io.binnacle.spi.value.Bytes;
import java.util.ArrayDeque;
import java.util.Queue;

/// Decides how long the contents of a value stay in the heap after they were read from a file.
///
/// Each value stays for a moment, since callers often read it several times in a row. It stays
/// longer only if it is read again before the capacity in other values was read. So a scan of more
/// than the capacity displaces nothing, and its arrays die young. Thread-safe.
public final class ValueCache {
  /// The values that were read once take this part of the capacity, in addition to it.
  private static final int RECENT_PART = 8;

  private static final long MAX_RECENT_BYTES = 4 << 20;

  /// The clock counts KiB, so that it fits into an `int`. An overflow only misjudges one read.
  private static final int BYTES_PER_TICK = 1 << 10;

  private final BoundedQueue recent;
  private final BoundedQueue repeated;

  /// The bytes read so far. It begins far from 0, the time of a value that was never read.
  private long loadedBytes = 1L << 40;

  /// A value that holds its own cached copy.
  public abstract static class Value implements Bytes.Source {
    /// When the value was last read from a file.
    private int loadedAt;

    protected abstract void dropCachedCopy();
  }

  /// @param capacity the limit in bytes for the values that are read repeatedly
  public ValueCache(long capacity) {
    recent = new BoundedQueue(Math.min(capacity / RECENT_PART, MAX_RECENT_BYTES));
    repeated = new BoundedQueue(capacity);
  }

  /// Adds a value that was just read from its file.
  public synchronized void add(Value value) {
    loadedBytes += value.length();
    int now = (int) (loadedBytes / BYTES_PER_TICK);
    long distance = Integer.toUnsignedLong(now - value.loadedAt) * BYTES_PER_TICK;
    value.loadedAt = now;
    (distance <= repeated.capacity ? repeated : recent).add(value);
  }

  public synchronized void clear() {
    recent.clear();
    repeated.clear();
  }

  /// Evicts the oldest values first. The newest stays even if it exceeds the capacity.
  private static final class BoundedQueue {
    private final Queue<Value> values = new ArrayDeque<>();
    private final long capacity;
    private long bytes;

    BoundedQueue(long capacity) {
      this.capacity = capacity;
    }

    void add(Value value) {
      while (!values.isEmpty() && bytes + value.length() > capacity) {
        evictOldest();
      }
      values.add(value);
      bytes += value.length();
    }

    void clear() {
      while (!values.isEmpty()) {
        evictOldest();
      }
    }

    private void evictOldest() {
      Value oldest = values.remove();
      bytes -= oldest.length();
      oldest.dropCachedCopy();
    }
  }
}

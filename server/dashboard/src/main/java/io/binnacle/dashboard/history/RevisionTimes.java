package io.binnacle.dashboard.history;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/// When this server received the revisions that the store retains; stores keep no times.
/// Thread-safe.
public final class RevisionTimes {
  /// Revisions that arrive within this time share a sample.
  private static final long PRECISION_MILLIS = 10;

  /// More than the revisions that `dev` keeps by default, and than ten minutes at any write rate.
  static final int MAX_SAMPLES = 1 << 18;

  /// The least room for new samples, so that the store is rarely asked for its compacted revision.
  private static final int MIN_ROOM = 64;

  private final Clock clock;
  private final LongSupplier compactedRevision;
  private final ReentrantLock lock = new ReentrantLock();
  private long[] revisions = new long[MIN_ROOM];
  private long[] millis = new long[MIN_ROOM];
  private int size;
  private long newest;

  /// @param compactedRevision returns the oldest revision whose time is needed
  public RevisionTimes(Clock clock, LongSupplier compactedRevision) {
    this.clock = clock;
    this.compactedRevision = compactedRevision;
  }

  /// Records that a revision arrives now. Revisions must increase.
  public void add(long revision) {
    long now = clock.millis();
    lock.lock();
    try {
      newest = revision;
      if (size > 0 && Math.abs(now - millis[size - 1]) < PRECISION_MILLIS) {
        return;
      }
      if (size == revisions.length) {
        makeRoom();
      }
      revisions[size] = revision;
      millis[size++] = now;
    } finally {
      lock.unlock();
    }
  }

  private void makeRoom() {
    int first = Math.max(sampleOf(compactedRevision.getAsLong()), Math.max(0, size - MAX_SAMPLES));
    size -= first;
    int capacity = size + Math.max(MIN_ROOM, size / 4);
    revisions = Arrays.copyOfRange(revisions, first, first + capacity);
    millis = Arrays.copyOfRange(millis, first, first + capacity);
  }

  /// Returns the time of a revision that has arrived; empty if it is older than all samples.
  Optional<Instant> of(long revision) {
    lock.lock();
    try {
      int index = sampleOf(revision);
      return index < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis[index]));
    } finally {
      lock.unlock();
    }
  }

  /// Returns the newest revision that arrived at least this long ago, or before the first sample.
  ///
  /// @param current the store's revision, which counts until the first one arrives
  long olderThan(Duration age, long current) {
    long time = clock.millis() - age.toMillis();
    lock.lock();
    try {
      int later = size;
      while (later > 0 && millis[later - 1] > time) {
        later--;
      }
      if (later < size) {
        return revisions[later] - 1;
      }
      return size == 0 ? current : newest;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the index of the last sample up to a revision; -1 if there is none.
  private int sampleOf(long revision) {
    int found = Arrays.binarySearch(revisions, 0, size, revision);
    return found >= 0 ? found : -found - 2;
  }
}

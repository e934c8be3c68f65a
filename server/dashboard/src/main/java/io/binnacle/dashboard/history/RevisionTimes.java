package io.binnacle.dashboard.history;

import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/// When this server received the recent revisions; stores keep no times. Thread-safe.
public final class RevisionTimes {
  /// Revisions that arrive within this time share a sample.
  private static final long PRECISION_MILLIS = 10;

  /// Covers at least ten minutes, which is the most history that a store keeps by default.
  static final int MAX_SAMPLES = 1 << 16;

  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private long[] revisions = new long[64];
  private long[] millis = new long[64];
  private int size;

  public RevisionTimes(Clock clock) {
    this.clock = clock;
  }

  /// Records that a revision arrives now. Revisions must increase.
  public void add(long revision) {
    long now = clock.millis();
    lock.lock();
    try {
      if (size > 0 && Math.abs(now - millis[size - 1]) < PRECISION_MILLIS) {
        return;
      }
      if (size == revisions.length) {
        int kept = Math.min(size, MAX_SAMPLES);
        int capacity = kept + kept / 4;
        revisions = Arrays.copyOfRange(revisions, size - kept, size - kept + capacity);
        millis = Arrays.copyOfRange(millis, size - kept, size - kept + capacity);
        size = kept;
      }
      revisions[size] = revision;
      millis[size++] = now;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the time of a revision that has arrived; empty if it is older than all samples.
  Optional<Instant> of(long revision) {
    lock.lock();
    try {
      int found = Arrays.binarySearch(revisions, 0, size, revision);
      int index = found >= 0 ? found : -found - 2;
      return index < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis[index]));
    } finally {
      lock.unlock();
    }
  }
}

package io.binnacle.backend.raft.peer.status;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Measures for how long this member has not applied a log entry that it knows to be committed.
/// Thread-safe.
public final class ReplicationLag {
  private final LongSupplier applied;
  private final LongSupplier committed;
  private final LongSupplier nanoTime;

  /// An index that was committed but not applied at `since`; zero if the member had caught up.
  /// Guarded by `this`.
  private long awaited;

  /// Guarded by `this`.
  private long since;

  /// @param applied the index of the last entry that this member has applied
  /// @param committed the index of the last entry that it knows to be committed
  /// @param nanoTime as [System#nanoTime]
  public ReplicationLag(LongSupplier applied, LongSupplier committed, LongSupplier nanoTime) {
    this.applied = applied;
    this.committed = committed;
    this.nanoTime = nanoTime;
  }

  /// Called whenever this member has applied entries.
  public void update() {
    get();
  }

  /// Returns the current lag; zero if this member has caught up.
  public synchronized Duration get() {
    long appliedIndex = applied.getAsLong();
    long committedIndex = committed.getAsLong();
    if (appliedIndex >= committedIndex) {
      awaited = 0;
      return Duration.ZERO;
    }
    long now = nanoTime.getAsLong();
    if (appliedIndex >= awaited) {
      awaited = committedIndex;
      since = now;
    }
    return Duration.ofNanos(now - since);
  }
}

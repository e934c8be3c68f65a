package io.binnacle.mvcc;

import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Regularly compacts history that exceeds the [HistoryLimits]. In a cluster, the leader does this
/// for all members. Thread-safe.
public final class HistoryCompaction {
  /// How often the number of revisions and their memory are checked.
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  private final StorageBackend backend;
  private final HistoryLimits limits;
  private final Optional<LongSupplier> memoryLimit;
  private final CountDownLatch closed = new CountDownLatch(1);

  /// The newest revision at the time `measuredAt`. It and all earlier ones were committed by then.
  private long measuredRevision;

  private long measuredAt = System.nanoTime();

  /// For a store that does not limit the memory of its history.
  public HistoryCompaction(StorageBackend backend, HistoryLimits limits) {
    this(backend, limits, Optional.empty());
  }

  /// @param memoryLimit returns the oldest revision for which there is memory; 0 for all
  public HistoryCompaction(StorageBackend backend, HistoryLimits limits, LongSupplier memoryLimit) {
    this(backend, limits, Optional.of(memoryLimit));
  }

  private HistoryCompaction(
      StorageBackend backend, HistoryLimits limits, Optional<LongSupplier> memoryLimit) {
    this.memoryLimit = memoryLimit;
    this.backend = backend;
    this.limits = limits;
  }

  public void start() {
    if (!limits.equals(HistoryLimits.NONE)) {
      Thread.ofVirtual().name("store-compaction").start(this::run);
    }
  }

  public void close() {
    closed.countDown();
  }

  private void run() {
    try {
      do {
        compactIfDue();
      } while (!closed.await(checkInterval().toNanos(), TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration checkInterval() {
    if (limits.revisions() == 0 && memoryLimit.isEmpty()) {
      return limits.age();
    }
    return limits.age().isZero() || limits.age().compareTo(CHECK_INTERVAL) > 0
        ? CHECK_INTERVAL
        : limits.age();
  }

  private void compactIfDue() {
    try {
      long newest = backend.store().revision(Consistency.LOCAL);
      long target =
          Math.max(
              memoryLimit.map(LongSupplier::getAsLong).orElse(0L),
              Math.max(newestBeyondAge(newest), newestBeyondCount(newest)));
      if (target > backend.maintenance().compactedRevision() && isLeaderOrStandalone()) {
        backend.maintenance().compact(target);
      }
    } catch (StorageException e) {
      // The next check tries again.
    }
  }

  /// Returns a revision that exceeds the maximum age; 0 if none is known. Records the newest
  /// revision each time the maximum age has passed, and then returns the one recorded before. Every
  /// member does this, so that a new leader already has a recorded revision.
  private long newestBeyondAge(long newest) {
    if (limits.age().isZero() || System.nanoTime() - measuredAt < limits.age().toNanos()) {
      return 0;
    }
    long expired = measuredRevision;
    measuredRevision = newest;
    measuredAt = System.nanoTime();
    return expired;
  }

  /// Returns the newest revision beyond the maximum number of revisions; 0 for none. Tolerates a
  /// tenth more, so that a busy store is not compacted all the time.
  private long newestBeyondCount(long newest) throws StorageException {
    long limit = limits.revisions();
    if (limit == 0) {
      return 0;
    }
    long compacted = backend.maintenance().compactedRevision();
    return newest - compacted > limit + limit / 10 ? newest - limit : 0;
  }

  private boolean isLeaderOrStandalone() {
    return backend.leadership().map(Leadership::isLeader).orElse(true);
  }
}

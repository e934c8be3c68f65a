package io.binnacle.backend.raft.peer.apply;

import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.log.StorageMonitoring;
import io.binnacle.backend.raft.peer.transfer.SnapshotTransferState;
import io.binnacle.backend.raft.snapshot.SnapshotContents;
import io.binnacle.backend.raft.snapshot.SnapshotThrottle;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.threads.Uninterruptibly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when a snapshot is due, and writes one at a time on its own thread, so that log entries
/// are still applied meanwhile. Thread-safe.
final class SnapshotWriter {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);
  private static final long CLOSE_TIMEOUT_SECONDS = 60;
  private static final String NO_SPACE = "the disk has no space for it";
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  /// If the log grows by more than `dueBytes` times this factor while a snapshot is written, the
  /// snapshot is no longer throttled.
  private static final long UNTHROTTLED_FACTOR = 4;

  private final RatisSnapshotStorage storage;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("raft-snapshot").factory());

  private final LogLimits limits;
  private final SnapshotTransferState transfers;
  private final Runnable whenWritten;
  private final StorageMonitoring reports;

  /// The snapshot that is being written, with its estimated size.
  private record Unfinished(long term, long index, long bytes) {}

  private volatile Optional<Unfinished> unfinished = Optional.empty();

  /// Open unless a snapshot is being written.
  private volatile CountDownLatch idle = new CountDownLatch(0);

  /// When to try again, if the last snapshot has failed.
  private volatile Optional<Deadline> retry = Optional.empty();

  /// The index at which the last snapshot was begun, whether or not it could be written.
  private volatile long beginIndex = RaftLog.INVALID_LOG_INDEX;

  /// The index of the second-newest snapshot.
  private volatile long secondNewestIndex = RaftLog.INVALID_LOG_INDEX;

  /// The bytes of all entries that were applied, now and when the last snapshot was begun.
  private volatile long appliedBytes;

  private volatile long beginBytes;

  /// The bytes of further entries at which the next snapshot is due.
  private volatile long dueBytes;

  /// What the newest snapshot takes beyond the size of its data.
  private volatile long overheadBytes;

  private volatile long newestDataBytes;

  private volatile SnapshotThrottle throttle = SnapshotThrottle.none();

  /// The index that [#newPurgeIndex] returned last.
  private volatile long lastPurgeIndex = RaftLog.INVALID_LOG_INDEX;

  /// The index of the newest snapshot at the start. Ratis would close if it had to purge up to an
  /// older index.
  private volatile long newestIndexAtStart = RaftLog.INVALID_LOG_INDEX;

  /// @param transfers tells which log entries the followers still need
  /// @param whenWritten called by the thread that writes, when it can write the next snapshot
  SnapshotWriter(
      RatisSnapshotStorage storage,
      LogLimits limits,
      SnapshotTransferState transfers,
      StorageMonitoring reports,
      Runnable whenWritten) {
    this.reports = reports;
    this.transfers = transfers;
    this.storage = storage;
    this.limits = limits;
    this.whenWritten = whenWritten;
    this.dueBytes = limits.snapshotBytes(0);
  }

  /// Reads the indices and sizes of the existing snapshots.
  ///
  /// @param dataBytes the size of the data in the newest one
  void readExistingSnapshots(long dataBytes) {
    beginIndex = storage.newestIndex().orElse(RaftLog.INVALID_LOG_INDEX);
    secondNewestIndex = storage.secondNewestIndex();
    newestIndexAtStart = beginIndex;
    lastPurgeIndex = RaftLog.INVALID_LOG_INDEX;
    beginBytes = appliedBytes;
    noteNewest(dataBytes);
  }

  private void noteNewest(long dataBytes) {
    long size = storage.newestBytes();
    dueBytes = limits.snapshotBytes(size);
    overheadBytes = Math.max(0, size - dataBytes);
    newestDataBytes = dataBytes;
    storage.newestFile().ifPresent(reports.snapshots()::setNewest);
    retry = Optional.empty();
    reports.problems().resolve(storage.store().directory());
  }

  /// Estimates the size of a snapshot with this much data.
  long estimateSize(long dataBytes) {
    double remainingPart = Math.min(1, (dataBytes + 1.0) / (newestDataBytes + 1));
    return dataBytes + (long) (overheadBytes * remainingPart);
  }

  /// Returns whether a snapshot with this much data leaves space for the next log file.
  boolean fits(long dataBytes) {
    return storage.usableBytes() >= estimateSize(dataBytes) + limits.segmentBytes();
  }

  /// Returns the space that the snapshot in progress still needs; empty if there is none.
  Optional<Long> remainingBytes() {
    return unfinished.map(
        file ->
            Math.max(0, file.bytes() - storage.store().unfinishedBytes(file.term(), file.index())));
  }

  boolean isBusy() {
    return idle.getCount() > 0;
  }

  boolean hasFailed() {
    return retry.isPresent();
  }

  boolean isRetryDue() {
    return retry.filter(Deadline::passed).isPresent();
  }

  long appliedBytes() {
    return appliedBytes;
  }

  /// Counts an applied entry. Called by the thread that applies entries.
  void countEntry(long entryBytes) {
    long total = appliedBytes + entryBytes;
    appliedBytes = total;
    if (total - beginBytes > UNTHROTTLED_FACTOR * dueBytes) {
      throttle.lift();
    }
  }

  /// Returns the index up to which Ratis may purge the log; `INVALID_LOG_INDEX` if there is nothing
  /// new to purge.
  ///
  /// The entries after the second-newest snapshot are kept, since the newest may turn out to be
  /// damaged. So are the entries that followers need after a snapshot.
  long newPurgeIndex() {
    long index = Math.min(secondNewestIndex, transfers.lastUnneededEntry());
    if (index < newestIndexAtStart || index <= lastPurgeIndex) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    lastPurgeIndex = index;
    return index;
  }

  boolean isDue(long index) {
    return index - beginIndex >= limits.snapshotEntries() || appliedBytes - beginBytes >= dueBytes;
  }

  /// Begins a snapshot, unless one is being written or no entry was applied since the last one.
  /// Called by one thread at a time.
  ///
  /// @param machine has the state to write, which is read before this method returns
  /// @param isUrgent whether to write it at full speed, and on this thread if Ratis has closed
  ///   after a failure
  void begin(long term, long index, StoreStateMachine machine, boolean isUrgent) {
    boolean isClosed = thread.isShutdown();
    if (isBusy() || (isClosed && !isUrgent) || isCovered(index)) {
      return;
    }
    idle = new CountDownLatch(1);
    beginIndex = index;
    beginBytes = appliedBytes;
    SnapshotContents contents = SnapshotContents.of(machine.currentState());
    long dataBytes = machine.snapshotDataBytes();
    throttle = SnapshotThrottle.withPauses(this::requireSpaceForLog);
    if (isUrgent) {
      throttle.lift();
    }
    Executor executor = isClosed ? Runnable::run : thread;
    executor.execute(() -> write(term, index, contents, dataBytes));
  }

  private boolean isCovered(long index) {
    return storage.newestIndex().filter(newest -> newest >= index).isPresent();
  }

  /// The estimate may be too low, and others may use the disk as well.
  private void requireSpaceForLog() {
    if (storage.usableBytes() < limits.segmentBytes()) {
      throw new UncheckedIOException(NO_SPACE, new IOException(NO_SPACE));
    }
  }

  private void reportFailure(long index, Exception cause) {
    // A leader's snapshot replaces the whole directory.
    if (!isCovered(index + 1)) {
      retry = Optional.of(Deadline.after(RETRY_INTERVAL));
      reports.snapshots().countFailure();
      reports
          .problems()
          .report(
              storage.store().directory(),
              "failed to write a snapshot: "
                  + cause.getMessage()
                  + "; retrying, while the log keeps all writes");
    }
  }

  private void write(long term, long index, SnapshotContents contents, long dataBytes) {
    long began = System.nanoTime();
    try {
      if (!fits(dataBytes)) {
        throw new IOException(NO_SPACE);
      }
      unfinished = Optional.of(new Unfinished(term, index, estimateSize(dataBytes)));
      storage.store().write(term, index, contents, throttle);
      secondNewestIndex = storage.secondNewestIndex();
      noteNewest(dataBytes);
      reports.snapshots().recordWritten(Duration.ofNanos(System.nanoTime() - began));
    } catch (IOException | UncheckedIOException e) {
      reportFailure(index, e);
    } finally {
      unfinished = Optional.empty();
      idle.countDown();
      if (!thread.isShutdown()) {
        whenWritten.run();
      }
    }
  }

  /// Waits for the snapshot in progress, which is written at full speed from now on.
  void awaitIdle() {
    throttle.lift();
    Deadline deadline = Deadline.after(Duration.ofSeconds(CLOSE_TIMEOUT_SECONDS));
    while (isBusy() && !deadline.passed()) {
      Uninterruptibly.await(() -> idle.await(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS));
    }
  }

  void close() {
    thread.shutdown();
    throttle.lift();
    try {
      if (!thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        LOG.atWarn().log("stopped before the snapshot was written; the log contains its entries");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

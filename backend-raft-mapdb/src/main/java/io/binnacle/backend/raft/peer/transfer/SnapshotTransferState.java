package io.binnacle.backend.raft.peer.transfer;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state that a leader keeps about sending snapshots to its followers: transfers that can be
/// resumed, the log entries that followers need after a snapshot, and the followers' progress.
/// Thread-safe.
public final class SnapshotTransferState {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransferState.class);

  /// How long a suspended transfer can be resumed.
  private static final long SUSPENDED_MINUTES = 2;

  private final CountDownLatch closed = new CountDownLatch(1);

  /// The transfers that can be resumed, by the id of the member.
  private final Map<String, Suspension> suspended = new ConcurrentHashMap<>();

  /// The index of the first log entry that each transfer needs.
  private final Map<SnapshotChunks, Long> firstNeededEntries = new ConcurrentHashMap<>();

  private final Map<String, AtomicLong> progressCounts = new ConcurrentHashMap<>();

  /// One suspension of a transfer, which can be resumed and suspended again. Compared by identity.
  static final class Suspension {
    private final SnapshotChunks transfer;

    private Suspension(SnapshotChunks transfer) {
      this.transfer = transfer;
    }
  }

  /// Keeps the log entries after a snapshot, since a member that receives the snapshot needs them
  /// next.
  ///
  /// @param transfer the transfer, which needs the entries until [#releaseLog] is called
  /// @param index the last entry that the snapshot covers. It is kept as well, since the next
  ///   append refers to it
  void keepLogAfter(SnapshotChunks transfer, long index) {
    firstNeededEntries.put(transfer, index);
  }

  /// Allows the log entries that a transfer needed to be purged.
  void releaseLog(SnapshotChunks transfer) {
    firstNeededEntries.remove(transfer);
  }

  /// Suspends a transfer, so that the next sender for the same member can resume it. On a busy
  /// machine, a leader may step down and be elected again soon after.
  Suspension suspend(String member, SnapshotChunks transfer) {
    Suspension suspension = new Suspension(transfer);
    Suspension previous = suspended.put(member, suspension);
    if (previous != null) {
      end(previous.transfer);
    }
    Thread.ofVirtual().name("raft-snapshot-suspended").start(() -> endLater(member, suspension));
    return suspension;
  }

  private void endLater(String member, Suspension suspension) {
    try {
      boolean stopping = closed.await(SUSPENDED_MINUTES, TimeUnit.MINUTES);
      if (endUnlessResumed(member, suspension)) {
        LOG.atDebug()
            .addKeyValue("stopping", stopping)
            .log("a suspended transfer of a snapshot was not resumed");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Ends a suspended transfer. Returns false if it was resumed meanwhile.
  boolean endUnlessResumed(String member, Suspension suspension) {
    boolean ended = suspended.remove(member, suspension);
    if (ended) {
      end(suspension.transfer);
    }
    return ended;
  }

  private void end(SnapshotChunks transfer) {
    releaseLog(transfer);
    try {
      transfer.close();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("failed to close the file of a sent snapshot");
    }
  }

  /// Returns the transfer that an earlier sender suspended, if there is one.
  Optional<SnapshotChunks> resume(String member) {
    return Optional.ofNullable(suspended.remove(member)).map(suspension -> suspension.transfer);
  }

  public void close() {
    closed.countDown();
  }

  /// Returns the index of the last log entry before those that any transfer needs.
  public long lastUnneededEntry() {
    return firstNeededEntries.values().stream()
        .mapToLong(index -> index - 1)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /// Called when a member has received a chunk or log entries.
  public void countProgress(String member) {
    progressCounts.computeIfAbsent(member, id -> new AtomicLong()).incrementAndGet();
  }

  /// Returns a number that changes whenever the member receives a chunk or log entries.
  public long progressCount(String member) {
    AtomicLong count = progressCounts.get(member);
    return count == null ? 0 : count.get();
  }
}

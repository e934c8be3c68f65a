package io.binnacle.backend.raft.peer.proposal;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The operations that wait for a log entry. Decides when the next entry is due (group commit).
///
/// An entry costs a sync and several thread switches, however few operations it has. So the next
/// entry waits for as many operations as there are concurrent writers, but only until a short time
/// after the last entry. A lone writer never waits, nor does anybody on a disk whose syncs take
/// longer than that time.
///
/// While the writers of earlier entries wait for a CPU core, the next entry waits longer: its
/// writers would only queue behind them, and frequent entries would take CPU time from all. Busy
/// controllers delay only entries without a client's write.
///
/// Thread-safe; one thread takes the entries.
final class ProposalQueue {
  static final int MAX_ENTRY_OPERATIONS = 256;
  static final int MAX_ENTRY_BYTES = 1 << 20;

  /// How many times as long an entry may wait while the CPU is saturated.
  static final int SATURATED_GATHER_FACTOR = 5;

  private final long gatherNanos;
  private final BooleanSupplier isCpuSaturated;
  private final BooleanSupplier areControllersBusy;
  private final LongSupplier nanoTime;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<PendingOperation> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private int foregroundCount;

  /// The operations of the last entry, and those that were queued before it was complete.
  private int concurrentWriters;

  /// The outcome of the last operation of the last entry.
  private Future<?> lastOutcome = CompletableFuture.completedFuture(null);

  private long lastEntryTime;
  private boolean closed;

  /// @param gatherTime for how long after an entry the next one may wait for more operations
  /// @param isCpuSaturated whether many writers of earlier entries wait for a CPU core
  /// @param areControllersBusy whether many threads of controllers wait for one
  /// @param nanoTime as [System#nanoTime]
  ProposalQueue(
      Duration gatherTime,
      BooleanSupplier isCpuSaturated,
      BooleanSupplier areControllersBusy,
      LongSupplier nanoTime) {
    this.gatherNanos = gatherTime.toNanos();
    this.isCpuSaturated = isCpuSaturated;
    this.areControllersBusy = areControllersBusy;
    this.nanoTime = nanoTime;
    this.lastEntryTime = nanoTime.getAsLong();
  }

  void add(List<PendingOperation> operations) {
    lock.lock();
    try {
      boolean wasEmpty = waiting.isEmpty();
      for (PendingOperation operation : operations) {
        waiting.addLast(operation);
        foregroundCount += operation.isForeground() ? 1 : 0;
        waitingBytes += operation.size();
      }
      if (!lastOutcome.isDone()) {
        concurrentWriters += operations.size();
      }
      if (wasEmpty || isEntryDue()) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Puts the operations of a failed attempt before all others.
  void putBack(List<PendingOperation> operations) {
    lock.lock();
    try {
      for (PendingOperation operation : operations.reversed()) {
        waiting.addFirst(operation);
        foregroundCount += operation.isForeground() ? 1 : 0;
        waitingBytes += operation.size();
      }
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /// Waits until an entry is due.
  ///
  /// @return false if the queue is closed
  boolean awaitEntry() throws InterruptedException {
    lock.lock();
    try {
      while (!closed) {
        if (waiting.isEmpty()) {
          changed.await();
        } else {
          long delay = nanosToWait();
          if (delay <= 0) {
            return true;
          }
          changed.awaitNanos(delay);
        }
      }
      return false;
    } finally {
      lock.unlock();
    }
  }

  boolean isEntryDue() {
    lock.lock();
    try {
      return !waiting.isEmpty() && nanosToWait() <= 0;
    } finally {
      lock.unlock();
    }
  }

  /// Returns when to check again whether an entry is due; 0 or less if one is due now.
  private long nanosToWait() {
    if (waiting.size() >= MAX_ENTRY_OPERATIONS || waitingBytes >= MAX_ENTRY_BYTES) {
      return 0;
    }
    long elapsed = nanoTime.getAsLong() - lastEntryTime;
    if (isCpuSaturated.getAsBoolean()
        || (foregroundCount == 0 && areControllersBusy.getAsBoolean())) {
      // Nothing signals the end of the saturation.
      return Math.min(gatherNanos, SATURATED_GATHER_FACTOR * gatherNanos - elapsed);
    }
    return waiting.size() >= concurrentWriters ? 0 : gatherNanos - elapsed;
  }

  /// Removes the operations that fit into one entry.
  List<PendingOperation> takeEntry() {
    lock.lock();
    try {
      concurrentWriters = waiting.size();
      List<PendingOperation> entry = new ArrayList<>();
      long bytes = 0;
      while (!waiting.isEmpty()
          && entry.size() < MAX_ENTRY_OPERATIONS
          && (entry.isEmpty() || bytes + waiting.getFirst().size() <= MAX_ENTRY_BYTES)) {
        PendingOperation next = waiting.removeFirst();
        entry.add(next);
        foregroundCount -= next.isForeground() ? 1 : 0;
        bytes += next.size();
        lastOutcome = next.outcome();
      }
      waitingBytes -= bytes;
      lastEntryTime = nanoTime.getAsLong();
      return entry;
    } finally {
      lock.unlock();
    }
  }

  /// Returns a copy of the waiting operations.
  List<PendingOperation> waiting() {
    lock.lock();
    try {
      return List.copyOf(waiting);
    } finally {
      lock.unlock();
    }
  }

  /// Ends [#awaitEntry], and removes all waiting operations. May be called again for later ones.
  List<PendingOperation> close() {
    lock.lock();
    try {
      closed = true;
      changed.signal();
      List<PendingOperation> removed = List.copyOf(waiting);
      waiting.clear();
      foregroundCount = 0;
      waitingBytes = 0;
      return removed;
    } finally {
      lock.unlock();
    }
  }
}

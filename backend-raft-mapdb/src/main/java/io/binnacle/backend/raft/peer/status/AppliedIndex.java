package io.binnacle.backend.raft.peer.status;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Holds the index of the last log entry that this member has applied. Callers can read it, or wait
/// until it is reached. Thread-safe.
public final class AppliedIndex {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition advanced = lock.newCondition();
  private volatile long index = -1;
  private int waitingCallers;

  public long get() {
    return index;
  }

  /// Called by the thread that applies entries, when the effects of an entry can be read.
  public void advance(long applied) {
    lock.lock();
    try {
      index = Math.max(index, applied);
      if (waitingCallers > 0) {
        advanced.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Waits until the entry `target` is applied.
  public void await(long target, Deadline deadline) throws StorageException {
    if (index >= target) {
      return;
    }
    lock.lock();
    try {
      waitingCallers++;
      while (index < target) {
        long nanos = deadline.remaining().toNanos();
        if (nanos <= 0) {
          throw new StorageException(
              StorageException.Code.TIMEOUT,
              "this member has applied entry " + index + " of the log; the read needs " + target);
        }
        advanced.awaitNanos(Math.min(nanos, TimeUnit.SECONDS.toNanos(1)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "the wait was interrupted", e);
    } finally {
      waitingCallers--;
      lock.unlock();
    }
  }
}

package io.binnacle.backend.raft.peer.proposal;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.util.Collection;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Fails operations when their deadlines pass, with one timer for all. If each caller waited with a
/// timeout, each commit would wake the JVM's timer thread. Has a thread only until a check finds no
/// operation. Thread-safe.
final class OperationTimeouts {
  private final Collection<PendingOperation> operations;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /// When the operations are checked next; null from the start of a check. Written under the lock.
  private volatile @Nullable Deadline nextCheck;

  private boolean hasThread;
  private boolean closed;

  /// @param operations a thread-safe view of the operations whose callers wait
  OperationTimeouts(Collection<PendingOperation> operations) {
    this.operations = operations;
  }

  /// Makes sure that there is a check by the deadline of an operation, which must be among the
  /// operations already.
  void checkBy(Deadline deadline) {
    if (isCheckedBy(deadline)) {
      return;
    }
    lock.lock();
    try {
      if (!isCheckedBy(deadline)) {
        nextCheck = deadline;
        changed.signal();
        if (!hasThread) {
          Thread.ofPlatform().daemon().name("raft-timeouts").start(this::run);
          hasThread = true;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isCheckedBy(Deadline deadline) {
    Deadline next = nextCheck;
    return next != null && next.nanoTime() - deadline.nanoTime() <= 0;
  }

  private void run() {
    try {
      while (awaitCheck()) {
        operations.forEach(this::check);
      }
    } catch (InterruptedException e) {
      // Only the runtime can interrupt this thread, when it shuts down.
      Thread.currentThread().interrupt();
    }
  }

  private void check(PendingOperation operation) {
    if (operation.deadline().passed()) {
      operation.fail(
          StorageException.Code.TIMEOUT, "the write was not confirmed before the deadline");
    } else {
      checkBy(operation.deadline());
    }
  }

  /// Returns false if no check is needed any more, so that the thread must end.
  private boolean awaitCheck() throws InterruptedException {
    lock.lock();
    try {
      for (Deadline next = nextCheck; next != null && !closed; next = nextCheck) {
        if (next.passed()) {
          nextCheck = null;
          return true;
        }
        changed.awaitNanos(next.remaining().toNanos());
      }
      hasThread = false;
      return false;
    } finally {
      lock.unlock();
    }
  }

  /// Ends the checks. The caller fails the remaining operations.
  void close() {
    lock.lock();
    try {
      closed = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }
}

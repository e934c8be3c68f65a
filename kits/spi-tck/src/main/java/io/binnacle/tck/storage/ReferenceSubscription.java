package io.binnacle.tck.storage;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One watch: a queue that the writer fills and a virtual thread that passes its batches to the
/// listener.
///
/// Thread-safe. Its lock is taken after the store's and never held while the listener is called.
final class ReferenceSubscription implements Subscription {
  private final KeyRange range;
  private final long after;
  private final WatchOptions options;
  private final ChangeListener listener;
  private final Consumer<ReferenceSubscription> onEnd;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ArrayDeque<ChangeBatch> queue = new ArrayDeque<>();

  /// The newest revision of the store that was offered to this subscription.
  private long newest;

  /// The revision that a requested progress notification must reach; 0 when none was requested.
  private long progressRevision;

  private long deliveredRevision;
  private boolean ended;
  private @Nullable StorageException cause;

  ReferenceSubscription(
      KeyRange range,
      long after,
      long newest,
      WatchOptions options,
      ChangeListener listener,
      Consumer<ReferenceSubscription> onEnd) {
    this.range = range;
    this.after = after;
    this.newest = newest;
    this.deliveredRevision = after;
    this.options = options;
    this.listener = listener;
    this.onEnd = onEnd;
  }

  /// @param history the revisions from before the subscription, which are delivered first
  void start(List<ReferenceRevision> history) {
    Thread.ofVirtual().name("memory-watch").start(() -> run(history));
  }

  /// Called by the writer for each new revision, in order.
  void offer(ReferenceRevision revision) {
    lock.lock();
    try {
      if (ended) {
        return;
      }
      newest = revision.number();
      if (progressRevision > 0) {
        changed.signal();
      }
      if (revision.number() <= after) {
        return;
      }
      Optional<ChangeBatch> batch = revision.batchOf(range, options.previous());
      if (batch.isEmpty()) {
        return;
      }
      if (queue.size() >= options.buffer()) {
        end(
            new StorageException(
                StorageException.Code.SLOW_CONSUMER,
                "the watch fell "
                    + queue.size()
                    + " batches behind; last delivered "
                    + deliveredRevision,
                deliveredRevision));
        return;
      }
      queue.add(batch.get());
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void requestProgress() {
    lock.lock();
    try {
      progressRevision = Math.max(newest, after);
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    end(null);
  }

  /// Ends the subscription; undelivered changes are dropped.
  ///
  /// @param reason null when the subscription's owner closed it
  void end(@Nullable StorageException reason) {
    lock.lock();
    try {
      if (!ended) {
        ended = true;
        cause = reason;
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
    onEnd.accept(this);
  }

  private void run(List<ReferenceRevision> history) {
    for (ReferenceRevision revision : history) {
      Optional<ChangeBatch> batch = revision.batchOf(range, options.previous());
      if (batch.isPresent() && !deliver(batch.get())) {
        break;
      }
    }
    while (deliver(next())) {
      // Each iteration delivers one batch, until the subscription has ended.
    }
    listener.ended(Optional.ofNullable(cause));
  }

  /// Delivers one batch unless the subscription has ended.
  private boolean deliver(@Nullable ChangeBatch batch) {
    lock.lock();
    try {
      if (ended || batch == null) {
        return false;
      }
      deliveredRevision = batch.revision();
    } finally {
      lock.unlock();
    }
    listener.changed(batch);
    return true;
  }

  /// Waits for the next batch of changes, or for a progress notification that was requested or
  /// whose interval has passed. Null when the subscription has ended.
  private @Nullable ChangeBatch next() {
    lock.lock();
    try {
      long due = System.nanoTime() + options.progressInterval().toNanos();
      while (!ended) {
        ChangeBatch batch = queue.peek();
        if (progressRevision > 0
            && newest >= progressRevision
            && (batch == null || batch.revision() > progressRevision)) {
          return progressNotification(progressRevision);
        }
        if (batch != null) {
          queue.remove();
          return batch;
        }
        long wait = due - System.nanoTime();
        // While `after` is still a future revision, there is no progress to report.
        if (wait <= 0 && newest >= after) {
          return progressNotification(newest);
        }
        changed.awaitNanos(wait > 0 ? wait : options.progressInterval().toNanos());
      }
      return null;
    } catch (InterruptedException e) {
      // Only the runtime can interrupt this thread, when it shuts down.
      end(new StorageException(StorageException.Code.CLOSED, "the watch was interrupted", e));
      return null;
    } finally {
      lock.unlock();
    }
  }

  private ChangeBatch progressNotification(long revision) {
    progressRevision = 0;
    return new ChangeBatch(Math.max(revision, deliveredRevision), List.of());
  }
}

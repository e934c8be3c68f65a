package io.binnacle.mvcc;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// One watch. Delivers first the changes in the history, then those in memory, then each new one
/// when it is published.
///
/// Thread-safe. A thread that needs both this lock and that of the timeline takes that of the
/// timeline first. This lock is not held while the listener is called or the history is read.
final class WatchSubscription implements Subscription {
  private final RevisionTimeline timeline;
  private final KeyRange range;
  private final long after;
  private final WatchOptions options;
  private final ChangeListener listener;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ArrayDeque<ChangeBatch> queue = new ArrayDeque<>();

  /// The newest revision published.
  private long newest;

  /// The revision that a requested progress notification must reach; 0 when none was requested.
  private long progressRevision;

  /// The revision of the last batch that was delivered.
  private long deliveredRevision;

  /// Wakes the delivering thread for the next progress notification.
  private CompletableFuture<Boolean> alarm = CompletableFuture.completedFuture(true);

  private boolean ended;
  private Optional<StorageException> cause = Optional.empty();

  WatchSubscription(
      RevisionTimeline timeline,
      KeyRange range,
      long after,
      long newest,
      WatchOptions options,
      ChangeListener listener) {
    this.timeline = timeline;
    this.range = range;
    this.after = after;
    this.newest = newest;
    this.deliveredRevision = after;
    this.options = options;
    this.listener = listener;
  }

  /// Starts the thread that delivers the changes.
  ///
  /// @param historyEnd the revision up to which the history is to be read
  /// @param recent the later revisions that are in memory and after the start of the watch
  void start(long historyEnd, List<StoreRevision> recent) {
    Thread.ofVirtual().name("store-watch").start(() -> run(historyEnd, recent));
  }

  /// Called for all published revisions, in order. Wakes the delivering thread at most once.
  void offer(List<StoreRevision> revisions) {
    lock.lock();
    try {
      for (StoreRevision revision : revisions) {
        if (ended) {
          return;
        }
        newest = revision.number();
        if (newest > after) {
          revision.batch(range, options.previous()).ifPresent(this::enqueue);
        }
      }
      if (progressRevision > 0 || !queue.isEmpty()) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  private void enqueue(ChangeBatch batch) {
    if (queue.size() < options.buffer()) {
      queue.add(batch);
    } else {
      end(
          Optional.of(
              new StorageException(
                  StorageException.Code.SLOW_CONSUMER,
                  "the watch fell " + queue.size() + " batches behind",
                  deliveredRevision)));
    }
  }

  @Override
  public void requestProgress() {
    lock.lock();
    try {
      // Readers see the revisions of a publication before they are offered here.
      progressRevision = Math.max(timeline.newest().number(), after);
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    end(Optional.empty());
  }

  /// Ends the subscription; undelivered changes are dropped.
  void end(Optional<StorageException> reason) {
    lock.lock();
    try {
      if (!ended) {
        ended = true;
        cause = reason;
        alarm.complete(false);
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
    timeline.remove(this);
  }

  private void run(long historyEnd, List<StoreRevision> recent) {
    try {
      if (deliverHistory(historyEnd) && deliverRecent(recent)) {
        deliverPublished();
      }
    } catch (StorageException e) {
      end(Optional.of(e));
    } catch (UncheckedIOException e) {
      // The listener has read a value whose file failed. It must learn that no changes follow.
      end(Optional.of(StorageException.unreadableValue(e)));
    } catch (InterruptedException e) {
      // Only the runtime can interrupt this thread, when it shuts down.
      end(Optional.of(RevisionTimeline.closedException()));
    }
    listener.ended(cause());
  }

  private boolean deliverHistory(long historyEnd) throws StorageException {
    long cursor = after;
    while (cursor < historyEnd) {
      History.Batches chunk =
          timeline.history().batches(range, options.previous(), cursor, historyEnd);
      // Compaction may have removed rows while they were read.
      timeline.checkReadable(cursor);
      for (ChangeBatch batch : chunk.batches()) {
        if (!deliver(batch)) {
          return false;
        }
      }
      cursor = chunk.end();
    }
    return true;
  }

  private boolean deliverRecent(List<StoreRevision> recent) {
    for (StoreRevision revision : recent) {
      Optional<ChangeBatch> batch = revision.batch(range, options.previous());
      if (batch.isPresent() && !deliver(batch.get())) {
        return false;
      }
    }
    return true;
  }

  private void deliverPublished() throws InterruptedException {
    Optional<ChangeBatch> batch = next();
    while (batch.isPresent() && deliver(batch.get())) {
      batch = next();
    }
  }

  /// Delivers one batch. Returns false if the subscription has ended.
  private boolean deliver(ChangeBatch batch) {
    lock.lock();
    try {
      if (ended) {
        return false;
      }
      deliveredRevision = batch.revision();
    } finally {
      lock.unlock();
    }
    listener.changed(batch);
    return true;
  }

  /// Waits for the next batch of changes, or for a progress notification that was requested or is
  /// due at the regular interval. Empty when the subscription has ended.
  private Optional<ChangeBatch> next() throws InterruptedException {
    lock.lock();
    try {
      long interval = options.progressInterval().toNanos();
      long due = System.nanoTime() + interval;
      while (!ended) {
        ChangeBatch batch = queue.peek();
        if (progressRevision > 0
            && newest >= progressRevision
            && (batch == null || batch.revision() > progressRevision)) {
          return Optional.of(progressNotification(progressRevision));
        }
        if (batch != null) {
          return Optional.of(queue.remove());
        }
        long wait = due - System.nanoTime();
        // A watch may begin after a future revision. Until that exists, there is no progress.
        if (wait <= 0 && newest >= after) {
          return Optional.of(progressNotification(newest));
        }
        ringWithin(wait > 0 ? wait : interval);
        changed.await();
      }
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /// Keeps an alarm that is set, which can only be earlier: to set and cancel one for each change
  /// would wake the JVM's timer thread twice.
  private void ringWithin(long nanos) {
    if (alarm.isDone()) {
      alarm = new CompletableFuture<Boolean>().completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
      // Not on the timer's thread, which must never wait for the lock.
      var _ = alarm.thenRunAsync(this::wake, Thread::startVirtualThread);
    }
  }

  private void wake() {
    lock.lock();
    try {
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /// Creates a progress notification. It also answers a request for one, if there was any.
  private ChangeBatch progressNotification(long revision) {
    progressRevision = 0;
    return new ChangeBatch(Math.max(revision, deliveredRevision), List.of());
  }

  private Optional<StorageException> cause() {
    lock.lock();
    try {
      return cause;
    } finally {
      lock.unlock();
    }
  }
}

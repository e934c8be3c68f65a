package io.binnacle.examples.jsonl;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One watch: a queue that commits are added to, and a thread that delivers them.
///
/// Thread-safe. Its lock is taken with the store's lock held, never the other way round.
final class JsonlSubscription implements Subscription {
  private final KeyRange range;
  private final long after;
  private final WatchOptions options;
  private final ChangeListener listener;
  private final Consumer<JsonlSubscription> onEnd;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<ChangeBatch> queue = new ArrayDeque<>();

  /// The number of batches in the queue from before the subscription, which do not count towards
  /// the buffer.
  private int backlogSize;

  /// The store's newest revision, whether it changed the range or not.
  private long newestRevision;

  private long deliveredRevision;
  private boolean progressWanted;
  private boolean ended;
  private Optional<StorageException> cause = Optional.empty();

  JsonlSubscription(
      KeyRange range,
      long after,
      long newestRevision,
      WatchOptions options,
      ChangeListener listener,
      Consumer<JsonlSubscription> onEnd) {
    this.range = range;
    this.after = after;
    this.newestRevision = newestRevision;
    this.deliveredRevision = after;
    this.options = options;
    this.listener = listener;
    this.onEnd = onEnd;
  }

  /// Adds a commit from before the subscription.
  void addBacklog(long revision, List<Event> events) {
    List<Event> matching = inRange(events);
    if (!matching.isEmpty()) {
      queue.add(new ChangeBatch(revision, matching));
      backlogSize++;
    }
  }

  void start() {
    Thread.ofVirtual().name("jsonl-watch").start(this::run);
  }

  /// Adds a new commit. Never blocks.
  void offer(long revision, List<Event> events) {
    lock.lock();
    try {
      if (ended) {
        return;
      }
      newestRevision = revision;
      List<Event> matching = revision > after ? inRange(events) : List.of();
      if (matching.isEmpty()) {
        changed.signal();
        return;
      }
      if (queue.size() - backlogSize >= options.buffer()) {
        finish(
            Optional.of(
                new StorageException(
                    StorageException.Code.SLOW_CONSUMER,
                    "the listener is " + queue.size() + " batches behind",
                    deliveredRevision)));
        return;
      }
      queue.add(new ChangeBatch(revision, matching));
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void requestProgress() {
    lock.lock();
    try {
      progressWanted = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    end(Optional.empty());
  }

  void end(Optional<StorageException> reason) {
    lock.lock();
    try {
      finish(reason);
    } finally {
      lock.unlock();
    }
  }

  private void finish(Optional<StorageException> reason) {
    if (!ended) {
      ended = true;
      cause = reason;
      queue.clear();
      changed.signal();
    }
  }

  private void run() {
    try {
      for (ChangeBatch batch = next(); batch != null; batch = next()) {
        listener.changed(batch);
        markDelivered(batch);
      }
    } finally {
      // Has no effect if the subscription has already ended.
      end(
          Optional.of(
              new StorageException(
                  StorageException.Code.CLOSED, "the listener failed or was interrupted")));
      onEnd.accept(this);
      listener.ended(endReason());
    }
  }

  private void markDelivered(ChangeBatch batch) {
    lock.lock();
    try {
      deliveredRevision = Math.max(deliveredRevision, batch.revision());
    } finally {
      lock.unlock();
    }
  }

  /// The reason for the end; for a slow listener, with the last delivered revision.
  private Optional<StorageException> endReason() {
    lock.lock();
    try {
      return cause.map(
          e ->
              e.reason() == StorageException.Code.SLOW_CONSUMER
                  ? new StorageException(
                      e.reason(), String.valueOf(e.getMessage()), deliveredRevision)
                  : e);
    } finally {
      lock.unlock();
    }
  }

  /// The next batch; null after the end, or when the thread was interrupted.
  private @Nullable ChangeBatch next() {
    lock.lock();
    try {
      long nanosToProgress = options.progressInterval().toNanos();
      while (!ended) {
        ChangeBatch batch = queue.poll();
        if (batch != null) {
          backlogSize = Math.max(0, backlogSize - 1);
          return batch;
        }
        if (newestRevision >= after && (progressWanted || nanosToProgress <= 0)) {
          progressWanted = false;
          return new ChangeBatch(newestRevision, List.of());
        }
        // While `after` is still a future revision, the interval passes without a notification.
        nanosToProgress =
            changed.awaitNanos(
                nanosToProgress > 0 ? nanosToProgress : options.progressInterval().toNanos());
      }
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } finally {
      lock.unlock();
    }
  }

  private List<Event> inRange(List<Event> events) {
    List<Event> matching = new ArrayList<>();
    for (Event event : events) {
      if (range.contains(event.key())) {
        matching.add(options.previous() ? event : withoutPrevious(event));
      }
    }
    return matching;
  }

  private static Event withoutPrevious(Event event) {
    return switch (event) {
      case Event.Put put -> new Event.Put(put.entry(), Optional.empty());
      case Event.Deleted deleted -> new Event.Deleted(deleted.key(), Optional.empty());
    };
  }
}

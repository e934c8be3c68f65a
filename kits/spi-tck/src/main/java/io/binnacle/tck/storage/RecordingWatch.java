package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A watch that records every batch that it receives. Thread-safe.
final class RecordingWatch implements ChangeListener, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final List<ChangeBatch> batches = new ArrayList<>();
  private final CountDownLatch gate = new CountDownLatch(1);

  /// The cause of each call of `ended`.
  private final List<Optional<StorageException>> ends = new ArrayList<>();

  private int calls;
  private boolean calledAfterEnd;
  private @Nullable Subscription subscription;

  static RecordingWatch of(Store store, KeyRange range, long after, WatchOptions options)
      throws StorageException {
    RecordingWatch watch = withBlockedListener(store, range, after, options);
    watch.release();
    return watch;
  }

  /// Starts a watch whose listener blocks until `release` is called.
  static RecordingWatch withBlockedListener(
      Store store, KeyRange range, long after, WatchOptions options) throws StorageException {
    RecordingWatch watch = new RecordingWatch();
    watch.subscription = store.watch(range, after, options, watch);
    return watch;
  }

  void release() {
    gate.countDown();
  }

  @Override
  public void changed(ChangeBatch batch) {
    ChangeBatch loaded =
        new ChangeBatch(
            batch.revision(), batch.events().stream().map(RecordingWatch::loaded).toList());
    lock.lock();
    try {
      batches.add(loaded);
      calls++;
      calledAfterEnd |= !ends.isEmpty();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    try {
      gate.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// A store need not serve the values in its files after it has closed.
  private static Event loaded(Event event) {
    Optional<Entry> previous = event.previous().map(RecordingWatch::loaded);
    return switch (event) {
      case Event.Put put -> new Event.Put(loaded(put.entry()), previous);
      case Event.Deleted deleted -> new Event.Deleted(deleted.key(), previous);
    };
  }

  static Entry loaded(Entry entry) {
    return entry.withValue(Bytes.wrap(entry.value().unsafeArray()));
  }

  @Override
  public void ended(Optional<StorageException> cause) {
    lock.lock();
    try {
      calledAfterEnd |= !ends.isEmpty();
      ends.add(cause);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void requestProgress() {
    subscription().requestProgress();
  }

  @Override
  public void close() {
    subscription().close();
  }

  /// Returns all batches received so far.
  List<ChangeBatch> receivedBatches() {
    lock.lock();
    try {
      return List.copyOf(batches);
    } finally {
      lock.unlock();
    }
  }

  /// Returns the batches with changes received so far.
  List<ChangeBatch> changes() {
    return receivedBatches().stream().filter(batch -> !batch.progress()).toList();
  }

  List<Event> events() {
    return changes().stream().flatMap(batch -> batch.events().stream()).toList();
  }

  /// Waits for at least `count` batches with changes, and returns them.
  List<ChangeBatch> awaitChanges(int count) {
    await("changes", () -> batches.stream().filter(b -> !b.progress()).count() >= count);
    return changes();
  }

  /// Returns the batches with changes up to a revision: requests a progress notification and waits
  /// until one of the batches has reached the revision.
  List<ChangeBatch> awaitRevision(long revision) {
    requestProgress();
    await(
        "revision " + revision,
        () -> !batches.isEmpty() && batches.getLast().revision() >= revision);
    return changes();
  }

  void awaitCalls(int count) {
    await("calls", () -> calls >= count);
  }

  Optional<StorageException> awaitEnd() {
    await("end", () -> !ends.isEmpty());
    assertThat(calledAfterEnd).as("called after the end").isFalse();
    return ends.getFirst();
  }

  private Subscription subscription() {
    if (subscription == null) {
      throw new IllegalStateException("not subscribed");
    }
    return subscription;
  }

  private void await(String what, BooleanSupplier condition) {
    lock.lock();
    try {
      long remaining = TIMEOUT.toNanos();
      while (!condition.getAsBoolean()) {
        assertThat(remaining)
            .as("%s within %s; received %s, end %s", what, TIMEOUT, batches, ends)
            .isPositive();
        remaining = changed.awaitNanos(remaining);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for " + what, e);
    } finally {
      lock.unlock();
    }
  }
}

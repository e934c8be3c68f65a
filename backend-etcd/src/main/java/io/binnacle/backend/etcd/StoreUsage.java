package io.binnacle.backend.etcd;

import io.binnacle.mvcc.LiveDataQuota;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Tracks the number and size of the live entries with a watch, and enforces the quota. etcd
/// reports only the size of its whole database, which includes history and other prefixes.
/// Thread-safe.
final class StoreUsage {
  private static final WatchOptions OPTIONS =
      new WatchOptions(/* previous= */ true, Duration.ofSeconds(5), 16_384);

  private volatile Totals totals = new Totals(0, 0, 0);
  private volatile long quota;

  private volatile @Nullable Subscription subscription;

  private volatile boolean isFollowing;

  /// @param bytes the size of the keys and values
  record Totals(long revision, long keys, long bytes) {
    private Totals plus(Entry entry, int sign) {
      long size = (long) entry.key().length() + entry.value().length();
      return new Totals(revision, keys + sign, bytes + sign * size);
    }
  }

  StoreUsage(long quota) {
    this.quota = quota;
  }

  /// Counts all entries and starts the watch, unless it is running. Call from one thread at a time.
  void follow(EtcdStore store) throws StorageException {
    if (isFollowing) {
      return;
    }
    long revision = store.revision(Consistency.LINEARIZABLE);
    AtomicReference<Totals> counted = new AtomicReference<>(new Totals(revision, 0, 0));
    store.scan(revision, entry -> counted.updateAndGet(sum -> sum.plus(entry, 1)));
    publish(Objects.requireNonNull(counted.get()));
    isFollowing = true;
    try {
      subscription = store.watch(KeyRange.all(), revision, OPTIONS, new Listener());
    } catch (StorageException e) {
      isFollowing = false;
      throw e;
    }
  }

  void stop() {
    Subscription current = subscription;
    if (current != null) {
      current.close();
    }
  }

  private final class Listener implements ChangeListener {
    @Override
    public void changed(ChangeBatch batch) {
      Totals sum = totals;
      for (Event event : batch.events()) {
        if (event.previous().isPresent()) {
          sum = sum.plus(event.previous().get(), -1);
        }
        if (event instanceof Event.Put put) {
          sum = sum.plus(put.entry(), 1);
        }
      }
      publish(new Totals(batch.revision(), sum.keys(), sum.bytes()));
    }

    @Override
    public void ended(Optional<StorageException> cause) {
      isFollowing = false;
    }
  }

  private synchronized void publish(Totals current) {
    totals = current;
    notifyAll();
  }

  /// Returns the totals at a revision or later, or the latest ones when the deadline passes.
  synchronized Totals await(long revision, Deadline deadline) {
    Subscription current = subscription;
    if (totals.revision() < revision && current != null) {
      current.requestProgress();
    }
    try {
      while (totals.revision() < revision && !deadline.passed()) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return totals;
  }

  long quota() {
    return quota;
  }

  void setQuota(long bytes) {
    quota = bytes;
  }

  /// @throws StorageException `NO_SPACE` if there is a put and the quota is reached
  void checkQuota(List<Change> changes) throws StorageException {
    LiveDataQuota.check(changes, totals.bytes(), quota);
  }
}

package io.binnacle.backend.postgres;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// One watch: a thread that reads the changes after its position whenever there is a newer
/// revision. The table is its buffer, so it loses nothing while the database is away: it waits.
/// Thread-safe.
final class PostgresSubscription implements Subscription {
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

  private final Database database;
  private final NewestRevision newest;
  private final KeyRange range;
  private final WatchOptions options;
  private final ChangeListener listener;
  private final Semaphore wakeUps = new Semaphore(0);

  /// The revision that a requested progress notification must reach; 0 if none is requested.
  private final AtomicLong progressRevision = new AtomicLong();

  private volatile boolean closed;

  /// The revision up to which the listener has all changes. Confined to the thread, as the next
  /// ones.
  private long position;

  /// The revision of the last batch, which may be below the position.
  private long delivered;

  private Deadline progressDue;

  PostgresSubscription(
      Database database,
      NewestRevision newest,
      KeyRange range,
      long after,
      WatchOptions options,
      ChangeListener listener) {
    this.database = database;
    this.newest = newest;
    this.range = range;
    this.options = options;
    this.listener = listener;
    this.position = after;
    this.delivered = after;
    this.progressDue = Deadline.after(options.progressInterval());
  }

  void start(Runnable onEnd) {
    long startRevision = newest.get();
    Runnable stopObserving = newest.observe(this::wake);
    Thread.ofVirtual()
        .name("postgres: watch")
        .start(
            () -> {
              Optional<StorageException> cause = run(startRevision);
              stopObserving.run();
              onEnd.run();
              listener.ended(cause);
            });
  }

  void wake() {
    wakeUps.release();
  }

  @Override
  public void requestProgress() {
    progressRevision.accumulateAndGet(newest.get(), Math::max);
    wake();
  }

  @Override
  public void close() {
    closed = true;
    wake();
  }

  /// Returns why the watch has ended; empty if its owner closed it.
  private Optional<StorageException> run(long startRevision) {
    try {
      while (!closed) {
        wakeUps.drainPermits();
        database.requireOpen();
        if (position < newest.get()) {
          deliverChanges(startRevision);
        }
        deliverProgress();
        if (position >= newest.get() && !closed) {
          wakeUps.tryAcquire(progressDue.remaining().toNanos(), TimeUnit.NANOSECONDS);
        }
      }
      return Optional.empty();
    } catch (StorageException e) {
      return closed ? Optional.empty() : Optional.of(e);
    } catch (InterruptedException | RuntimeException e) {
      return Optional.of(new StorageException(Code.CLOSED, "the watch has failed: " + e, e));
    }
  }

  private void deliverChanges(long startRevision) throws StorageException, InterruptedException {
    EntriesTable.History history;
    try {
      history =
          database.read(
              Deadline.usual(),
              (transaction, state) -> read(new EntriesTable(transaction), state, startRevision));
    } catch (StorageException e) {
      if (e.reason() != Code.NO_LEADER && e.reason() != Code.TIMEOUT) {
        throw e;
      }
      Thread.sleep(RETRY_PAUSE);
      return;
    }
    history.batches().forEach(this::deliver);
    position = history.through();
  }

  private EntriesTable.History read(EntriesTable entries, State state, long startRevision)
      throws SQLException, StorageException {
    // A compaction alone does not end a watch that runs: the rows stay until they are purged.
    if (position < state.purged()) {
      state.requireKept(position);
    }
    // The history that was asked for at the start does not count as waiting.
    long waitingAfter = Math.max(position, startRevision);
    if (state.revision() - waitingAfter > options.buffer()
        && entries.countRevisions(range, waitingAfter) > options.buffer()) {
      throw new StorageException(
          Code.SLOW_CONSUMER,
          "the watch fell more than " + options.buffer() + " batches behind",
          delivered);
    }
    return entries.history(range, position, state.revision(), options.previous());
  }

  private void deliverProgress() {
    long requested = progressRevision.get();
    // While the watch is to begin at a future revision, there is no progress to tell.
    boolean hasBegun = position <= newest.get();
    if (hasBegun && requested > 0 && requested <= position) {
      progressRevision.compareAndSet(requested, 0);
      deliver(new ChangeBatch(position, List.of()));
    } else if (progressDue.passed()) {
      progressDue = Deadline.after(options.progressInterval());
      if (hasBegun) {
        deliver(new ChangeBatch(position, List.of()));
      }
    }
  }

  private void deliver(ChangeBatch batch) {
    if (!closed) {
      delivered = batch.revision();
      listener.changed(batch);
      progressDue = Deadline.after(options.progressInterval());
    }
  }
}

package io.binnacle.kernel.registry;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the one watch of the [WatchCache] on the store running. When the watch ends, because the
/// cache was too slow or the store restarted, it resumes from the last revision. If changes since
/// then are compacted, the cache first loads all objects again. Thread-safe.
final class StoreFollower {
  /// Operators set the level of the whole watch cache by this name.
  private static final Logger LOG = LoggerFactory.getLogger(WatchCache.class);

  /// The cache has the previous objects itself.
  private static final WatchOptions WITHOUT_PREVIOUS =
      new WatchOptions(
          false, WatchOptions.usual().progressInterval(), WatchOptions.usual().buffer());

  private static final long RETRY_MILLIS = 100;
  private static final long CORRUPT_RETRY_MILLIS = 1_000;
  private static final long LOG_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long SHORT_BREAK_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Store store;
  private final Target cache;
  private final AtomicReference<State> state = new AtomicReference<>(new State.NotStarted());

  interface Target {
    /// Returns the revision up to which all changes are applied.
    long appliedRevision();

    /// Returns the newest revision of this member of the store.
    long revision();

    /// Applies the next batch. A failure ends the watch, and the next one repeats the batch.
    void apply(ChangeBatch batch);

    /// Replaces all objects by those in the store, and returns their revision.
    long loadAll(ListOptions options) throws StorageException;
  }

  /// After the start, `Watching` and `Interrupted` alternate until `Closed`. Times are on the
  /// monotonic clock.
  private sealed interface State {
    record NotStarted() implements State {}

    /// The watch runs, but the last interruption lasts until the cache has `caughtUpRevision`.
    record Watching(Subscription watch, long caughtUpRevision, long interruptedAt)
        implements State {}

    /// There is no watch, and one thread tries to start the next.
    record Interrupted(long interruptedAt) implements State {}

    record Closed() implements State {}
  }

  StoreFollower(Store store, Target cache) {
    this.store = store;
    this.cache = cache;
  }

  /// Loads all objects and starts the watch. After a failure it may be called again.
  void start() throws StorageException {
    long revision = cache.loadAll(ListOptions.latest());
    follow(revision, () -> revision);
  }

  /// Whether the watch is running and has delivered the changes that it missed; true also during a
  /// short interruption.
  boolean isFollowing() {
    OptionalLong since = behindSince(state.get());
    if (since.isEmpty()) {
      return true;
    }
    requestProgress();
    return System.nanoTime() - since.getAsLong() < SHORT_BREAK_NANOS;
  }

  private OptionalLong behindSince(State current) {
    return switch (current) {
      case State.Interrupted interrupted -> OptionalLong.of(interrupted.interruptedAt());
      case State.Watching watching when cache.appliedRevision() < watching.caughtUpRevision() ->
          OptionalLong.of(watching.interruptedAt());
      default -> OptionalLong.empty();
    };
  }

  /// Revisions that changed no object are reported only on request.
  void requestProgress() {
    if (state.get() instanceof State.Watching watching) {
      watching.watch().requestProgress();
    }
  }

  boolean isClosed() {
    return state.get() instanceof State.Closed;
  }

  void close() {
    if (state.getAndSet(new State.Closed()) instanceof State.Watching watching) {
      watching.watch().close();
    }
  }

  /// @param target returns the revision at which the watch has caught up
  private void follow(long after, LongSupplier target) throws StorageException {
    State before = state.get();
    Subscription watch =
        store.watch(StorageKeys.ALL_OBJECTS, after, WITHOUT_PREVIOUS, new Listener());
    long newest = target.getAsLong();
    if (!(before instanceof State.Closed)) {
      // Fails if the watch has ended already: the state then belongs to the next one.
      state.compareAndSet(before, new State.Watching(watch, newest, interruptedAt(before)));
    }
    if (isClosed()) {
      watch.close();
    } else if (newest > after) {
      watch.requestProgress();
    }
  }

  /// A watch that ends before it has caught up continues the earlier interruption.
  private long interruptedAt(State current) {
    return behindSince(current).orElseGet(System::nanoTime);
  }

  private final class Listener implements ChangeListener {
    @Override
    public void changed(ChangeBatch batch) {
      cache.apply(batch);
    }

    @Override
    public void ended(Optional<StorageException> cause) {
      state.updateAndGet(
          current ->
              current instanceof State.Closed
                  ? current
                  : new State.Interrupted(interruptedAt(current)));
      if (!isClosed()) {
        LOG.atWarn()
            .addKeyValue("cause", cause.map(Throwable::getMessage).orElse("closed"))
            .addKeyValue("revision", cache.appliedRevision())
            .log("the watch on the store ended; resuming it");
        // The next watch begins with the same change, so it is likely to fail as well.
        boolean isCorrupt =
            cause.filter(e -> e.reason() == StorageException.Code.CORRUPT).isPresent();
        long pause = isCorrupt ? CORRUPT_RETRY_MILLIS : 0;
        Thread.ofVirtual().name("watch-cache-resume").start(() -> resume(pause));
      }
    }
  }

  private void resume(long firstPauseMillis) {
    long nextLog = System.nanoTime() + LOG_EVERY_NANOS;
    for (long millis = firstPauseMillis; pause(millis) && !isClosed(); millis = RETRY_MILLIS) {
      StorageException cause;
      try {
        follow(cache.appliedRevision(), cache::revision);
        return;
      } catch (StorageException e) {
        cause = e;
      }
      if (cause.reason() == StorageException.Code.COMPACTED) {
        try {
          reloadAll();
          return;
        } catch (StorageException e) {
          cause = e;
        }
      }
      if (System.nanoTime() - nextLog >= 0) {
        nextLog = System.nanoTime() + LOG_EVERY_NANOS;
        LOG.atWarn()
            .addKeyValue("cause", cause.getMessage())
            .addKeyValue("revision", cache.appliedRevision())
            .log("cannot watch the store; retrying");
      }
    }
  }

  /// @return false if the thread was interrupted
  private static boolean pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Loads all objects again from this member of the store. They may be older than the leader's:
  /// consistent reads wait for the newest revision anyway.
  private void reloadAll() throws StorageException {
    LOG.atWarn()
        .addKeyValue("revision", cache.appliedRevision())
        .log("revision compacted; reloading the watch cache and closing all watches");
    follow(cache.loadAll(StoreListOptions.wholeRange(ReadOptions.local())), cache::revision);
  }
}

package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.LiveDataQuota;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.mvcc.commit.LocalState;
import io.binnacle.mvcc.commit.RowHistory;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.threads.PeriodicTasks;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The open store on an engine, whose parts are started and closed together. Thread-safe.
final class EngineStore {
  private static final Logger LOG = LoggerFactory.getLogger(EngineStore.class);
  private static final Duration CLEANUP_INTERVAL = Duration.ofSeconds(2);

  private final OpenEngine engine;
  private final RowHistory history;
  private final HistoryCleaner cleaner;
  private final LocalState state;
  private final BiConsumer<String, Throwable> whenFailed;
  private final PeriodicTasks tasks = new PeriodicTasks();
  private final AtomicBoolean isCleanupFailing = new AtomicBoolean();

  /// Loads the store, and changes nothing.
  EngineStore(OpenEngine engine, long cacheBytes, BiConsumer<String, Throwable> whenFailed)
      throws StorageException {
    EngineValues values = new EngineValues(engine, cacheBytes);
    EngineChanges changes = new EngineChanges(engine, values);
    this.engine = engine;
    this.whenFailed = whenFailed;
    this.history =
        new RowHistory(changes, value -> values.canonical(value, state().timeline().newest()));
    this.cleaner = new HistoryCleaner(changes);
    Replay replay = Replay.of(engine, values);
    StoreRevision newest = replay.newest();
    RevisionTimeline timeline =
        new RevisionTimeline(newest, engine.get(Layout.Setting.COMPACTED), history);
    timeline.markFlushed(Long.MAX_VALUE); // The engine has each revision before it is published.
    LocalState.Loaded loaded =
        new LocalState.Loaded(
            timeline,
            leases(engine),
            engine.get(Layout.Setting.LAST_LEASE),
            new LiveDataQuota(newest.state(), engine.get(Layout.Setting.QUOTA)),
            replay.historySize());
    this.state = new LocalState(loaded, new EngineLog(engine, values), values::create, whenFailed);
  }

  private static SortedMap<Long, Long> leases(OpenEngine engine) throws StorageException {
    SortedMap<Long, Long> leases = new TreeMap<>();
    engine.scan(
        Layout.key(Layout.LEASE, 0),
        Layout.end(Layout.LEASE),
        row -> {
          long ttlMillis = Layout.decodeNumber(row);
          leases.put(Layout.numberIn(row.key()), ttlMillis);
          return true;
        });
    return leases;
  }

  void start() throws StorageException {
    try {
      cleaner.deleteStoredOrphans();
    } catch (StorageException e) {
      if (e.reason() != Code.NO_SPACE) {
        throw e;
      }
      LOG.atWarn().setCause(e).log("cannot delete compacted values; the next startup retries");
    }
    state.start();
    tasks.start(
        Thread.ofVirtual().name("store-cleanup"), CLEANUP_INTERVAL, this::cleanInBackground);
  }

  void close() {
    tasks.close();
    state.close();
    engine.close();
  }

  LocalState state() {
    return state;
  }

  OpenEngine engine() {
    return engine;
  }

  /// @throws StorageException `CORRUPT` at the first row that is damaged
  void verify() throws StorageException {
    cleaner.verify(state.timeline().newest().number());
  }

  /// Removes the compacted history from the engine's files.
  ///
  /// @param heapBytes the limit for the compacted values that are still in use
  /// @return false if these exceed the limit, so that their rows remain
  boolean defragment(long heapBytes) throws StorageException {
    boolean isComplete;
    try {
      clean();
      isComplete = cleaner.deleteAllOrphans(heapBytes);
    } catch (StorageException e) {
      stopIfIndeterminate(e);
      throw e;
    }
    engine.defragment();
    return isComplete;
  }

  private void clean() throws StorageException {
    // A compaction takes effect just before the revisions of its batch are published.
    long compacted =
        Math.min(state.timeline().compactedRevision(), state.timeline().newest().number());
    history.forgetBelow(compacted);
    cleaner.clean(compacted, state.quota().used());
  }

  private void cleanInBackground() {
    try {
      clean();
      isCleanupFailing.set(false);
    } catch (StorageException e) {
      stopIfIndeterminate(e);
      if (!tasks.isClosed() && !isCleanupFailing.getAndSet(true)) {
        LOG.atWarn().setCause(e).log("cannot delete the compacted history; retrying");
      }
    }
  }

  private void stopIfIndeterminate(StorageException failure) {
    if (failure.reason() == Code.INDETERMINATE) {
      tasks.close();
      state.close();
      whenFailed.accept(String.valueOf(failure.getMessage()), failure);
    }
  }
}

package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.ForwardingLeases;
import io.binnacle.mvcc.HistoryCompaction;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.commit.LocalStore;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.Store;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/// The store that the server builds on a [StorageEngine]. Thread-safe.
public final class EngineBackend implements StorageBackend {
  private final StorageEngine engine;
  private final Options options;
  private final LocalStore store = new LocalStore(() -> serving().state());
  private final Leases leases = new ForwardingLeases(() -> serving().state().leases());
  private final Maintenance maintenance;
  private final HistoryCompaction compaction;
  private final AtomicReference<Optional<EngineStore>> running =
      new AtomicReference<>(Optional.empty());
  private volatile boolean isClosed;

  /// @param directory where the engine keeps its files
  /// @param cacheBytes the limit for the values that stay in the heap after they were read
  /// @param whenFailed called when the store has failed and can no longer be used
  public record Options(
      Path directory,
      HistoryLimits history,
      long cacheBytes,
      BiConsumer<String, Throwable> whenFailed) {}

  /// Creates a backend whose engine is not open yet.
  public EngineBackend(StorageEngine engine, Options options) {
    this.engine = engine;
    this.options = options;
    this.maintenance = new EngineMaintenance(this, options, engine.erasesDeletedRows());
    this.compaction =
        HistoryCompaction.withByteLimit(
            this,
            options.history(),
            bytes ->
                running.get().map(open -> open.state().oldestRevisionWithin(bytes)).orElse(0L));
  }

  @Override
  public void start() throws StorageException {
    OpenEngine open = openEngine();
    try {
      new EngineFiles(open, options.directory()).createIfMissing();
      EngineStore loaded = new EngineStore(open, options.cacheBytes(), options.whenFailed());
      loaded.start();
      running.set(Optional.of(loaded));
    } catch (StorageException e) {
      open.close();
      throw e;
    }
    compaction.start();
  }

  @Override
  public void close() {
    isClosed = true;
    compaction.close();
    running.getAndSet(Optional.empty()).ifPresent(EngineStore::close);
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  @Override
  public Optional<Membership> membership() {
    return Optional.empty();
  }

  @Override
  public void awaitProgress() throws InterruptedException {
    Optional<EngineStore> open = running.get();
    if (open.isPresent()) {
      open.get().engine().awaitProgress();
    }
  }

  /// There is no other server that could lead.
  @Override
  public void setStalled(boolean isStalled) {}

  @Override
  public StorageHealth health() {
    return running
        .get()
        .map(open -> open.state().health())
        .orElseGet(
            () -> StorageHealth.down(isClosed ? "the store is closed" : "the store is starting"));
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }

  /// Throws the reason if the store does not serve.
  EngineStore serving() throws StorageException {
    EngineStore open = running.get().orElseThrow(RevisionTimeline::closedException);
    open.state().checkServing();
    return open;
  }

  OpenEngine openEngine() throws StorageException {
    if (running.get().isPresent()) {
      throw new IllegalStateException("the store is started already");
    }
    return OpenEngine.open(engine, options.directory());
  }
}

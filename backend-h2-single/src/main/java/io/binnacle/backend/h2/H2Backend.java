package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.DamagedFileException;
import io.binnacle.mvcc.ForwardingLeases;
import io.binnacle.mvcc.HistoryCompaction;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.commit.LocalStore;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores all data in one directory, in H2 tables and a journal. Thread-safe.
final class H2Backend implements StorageBackend {
  private static final Logger LOG = LoggerFactory.getLogger(H2Backend.class);

  private final Path directory;
  private final BiConsumer<String, Throwable> whenFailed;

  private final LocalStore store = new LocalStore(() -> engine().state());
  private final H2Maintenance maintenance;
  private final HistoryCompaction compaction;
  private final AtomicReference<Optional<Engine>> running = new AtomicReference<>(Optional.empty());
  private volatile boolean isClosed;

  /// Creates a backend whose store is not open yet.
  ///
  /// @param whenFailed called when the store has failed and can no longer be used
  H2Backend(Path directory, HistoryLimits history, BiConsumer<String, Throwable> whenFailed) {
    this.directory = directory;
    this.whenFailed = whenFailed;
    this.maintenance = new H2Maintenance(this, directory);
    this.compaction = HistoryCompaction.withByteLimit(this, history, this::oldestRevisionWithin);
  }

  private long oldestRevisionWithin(long bytes) {
    return running.get().map(engine -> engine.state().oldestRevisionWithin(bytes)).orElse(0L);
  }

  @Override
  public void start() throws SpiException {
    try {
      Engine engine = Engine.open(directory, whenFailed);
      engine.start();
      running.set(Optional.of(engine));
      compaction.start();
    } catch (DamagedFileException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT,
          e.getMessage()
              + "; this store has no other copy, so restore a backup into an empty data directory"
              + " with \"binnacle restore\"",
          e);
    } catch (IOException e) {
      throw SpiException.misconfigured("the store cannot be opened: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    isClosed = true;
    compaction.close();
    Optional<Engine> engine = running.getAndSet(Optional.empty());
    try {
      if (engine.isPresent()) {
        engine.get().close();
      }
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("failed to close the tables; the journal contains the missing changes");
    }
  }

  /// Closes the files without finishing pending work, as if the process had been killed.
  void abandon() throws IOException {
    isClosed = true;
    compaction.close();
    Optional<Engine> engine = running.getAndSet(Optional.empty());
    if (engine.isPresent()) {
      engine.get().abandon();
    }
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public Leases leases() {
    return new ForwardingLeases(() -> openEngine().state().leases());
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
    Optional<Engine> engine = running.get();
    if (engine.isPresent()) {
      engine.get().log().awaitProgress();
    }
  }

  /// There is no other server that could lead.
  @Override
  public void setStalled(boolean isStalled) {}

  @Override
  public StorageHealth health() {
    Optional<Engine> engine = running.get();
    if (engine.isEmpty()) {
      return StorageHealth.down(isClosed ? "the store is closed" : "the store is starting");
    }
    StorageHealth health = engine.get().state().health();
    Optional<IOException> problem = engine.get().applier().problem();
    if (!health.writable() || problem.isEmpty()) {
      return health;
    }
    // The store still serves: the journal has the changes that the tables lack.
    boolean readable = true;
    boolean writable = true;
    boolean leaderKnown = true;
    return new StorageHealth(
        readable,
        writable,
        leaderKnown,
        Duration.ZERO,
        "the tables lag behind the journal: " + problem.get().getMessage());
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }

  Engine engine() throws StorageException {
    Engine engine = openEngine();
    engine.state().checkServing();
    return engine;
  }

  private Engine openEngine() throws StorageException {
    return running.get().orElseThrow(RevisionTimeline::closedException);
  }

  void checkNotStarted() {
    if (running.get().isPresent()) {
      throw new IllegalStateException(
          "a store can only be restored or verified before it is started");
    }
  }
}

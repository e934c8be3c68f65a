package io.binnacle.backend.postgres;

import io.binnacle.spi.Checkable;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires the parts of the store, and runs their background work. Thread-safe.
final class PostgresBackend implements StorageBackend, Checkable {
  private static final Logger LOG = LoggerFactory.getLogger(PostgresBackend.class);

  private final PostgresPlugin.Config config;
  private final ConnectionSource source;
  private final Optional<String> name;
  private final boolean hasJoined;
  private final StoreDirectory directory;
  private final NewestRevision newest = new NewestRevision();
  private final RepeatedTasks background = new RepeatedTasks();
  private final RollbackDetector rollbacks;
  private final Database database;
  private final DatabaseChecks checks;
  private final LeaderElection election;
  private final PostgresStore store;
  private final PostgresLeases leases;
  private final PostgresMaintenance maintenance;
  private volatile boolean hasStarted;
  private volatile boolean isStalled;

  /// @param name the name of this server; empty for the name of its machine
  /// @param hasJoined whether this server got its keys from another one
  /// @param directory see [StoreDirectory]
  /// @param stopServer is told why the store cannot go on
  PostgresBackend(
      PostgresPlugin.Config config,
      Optional<String> name,
      boolean hasJoined,
      Path directory,
      ConnectionSource.TextReader files,
      BiConsumer<String, Throwable> stopServer) {
    this.config = config;
    this.name = name;
    this.hasJoined = hasJoined;
    this.directory = new StoreDirectory(directory);
    this.source = new ConnectionSource(config, files);
    this.rollbacks = new RollbackDetector(this.directory, newest);
    this.database = new Database(source, config.connections(), newest, rollbacks, stopServer);
    this.checks = new DatabaseChecks(database);
    this.election = new LeaderElection(database);
    this.store = new PostgresStore(database, newest);
    this.leases = new PostgresLeases(database, newest, election::isLeader);
    this.maintenance =
        new PostgresMaintenance(database, this.directory, rollbacks, election::isLeader);
  }

  @Override
  public void check() throws SpiException {
    source.check();
  }

  @Override
  public void start() throws SpiException {
    if (source.isUnverified()) {
      LOG.atWarn()
          .log(
              "the connection to PostgreSQL does not verify the database's certificate; remove"
                  + " sslmode from storage.postgres.url");
    }
    String storeId =
        database.open(
            directory,
            (transaction, state) -> {
              Schema.requireNotRestoring(transaction);
              rollbacks.admit(state);
              return state.cluster();
            });
    // First, because a lost server may hold the lock of the election.
    background.repeat("listen for commits", Duration.ofMillis(200), database::listen);
    try {
      checks.run();
      election.enter(ServerIdentity.load(directory, name));
    } catch (SpiException e) {
      background.close();
      database.close();
      throw e;
    }
    // A server that has joined knows the ID from the other server, and checks it after this call.
    if (!hasJoined) {
      directory.recordStore(storeId);
    }
    rollbacks.save();
    hasStarted = true;
    background.repeat(
        "renew the row of this server", LeaderElection.INTERVAL, this::renewUnlessStalled);
    background.repeat("record the highest revision", Duration.ofSeconds(1), rollbacks::save);
    background.repeat("check the database", DatabaseChecks.INTERVAL, checks::run);
    background.repeat("expire leases", Duration.ofMillis(250), leases::expire);
    background.repeat("compact the history", config.compactionInterval(), maintenance::compactOld);
  }

  private void renewUnlessStalled() throws StorageException {
    if (isStalled) {
      election.leave();
    } else {
      election.renew();
    }
  }

  @Override
  public void close() {
    background.close();
    election.leave();
    database.close();
    store.endWatches();
    try {
      if (hasStarted) {
        rollbacks.save();
      }
    } catch (SpiException e) {
      LOG.atWarn()
          .addKeyValue("cause", e.getMessage())
          .log(
              "cannot record the highest revision, so the next start can miss a rollback of the database;"
                  + " check that the data directory is writable and has free space");
    }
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

  /// The servers have no copies of the data: replication is the database's business.
  @Override
  public Optional<Membership> membership() {
    return Optional.empty();
  }

  @Override
  public Optional<Leadership> leadership() {
    return Optional.of(election.leadership());
  }

  @Override
  public void setStalled(boolean isStalled) {
    this.isStalled = isStalled;
  }

  /// The threads of this store only wait for the database.
  @Override
  public void awaitProgress() {}

  @Override
  public StorageHealth health() {
    return election.health();
  }

  @Override
  public List<StorageProblem> problems() {
    return checks.problems();
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }
}

package io.binnacle.backend.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/// Runs transactions, and tells by the codes of the SPI what is true after one has failed.
/// Thread-safe.
final class Database implements AutoCloseable {
  /// The channel on which each commit announces its revision.
  static final String CHANNEL = "'binnacle_' || cluster";

  private static final Duration CONNECTION_WAIT = Duration.ofMillis(500);
  private static final Duration VALIDATION_WAIT = Duration.ofSeconds(1);

  private final ConnectionSource source;
  private final int connections;
  private final NewestRevision newest;
  private final RollbackDetector rollbacks;
  private final LockWatchdog watchdog = new LockWatchdog();
  private final BiConsumer<String, Throwable> stopServer;

  /// Writers wait here. In the database each of them would hold a connection that readers need.
  private final ReentrantLock writing = new ReentrantLock(/* fair= */ true);

  private final Latencies syncs = new Latencies();
  private final Latencies writes = new Latencies();
  private volatile @Nullable Pools pools;

  /// @param heartbeats one connection that requests cannot take, so that a busy leader stays one
  private record Pools(HikariDataSource requests, HikariDataSource heartbeats) {}

  /// What a transaction does.
  @FunctionalInterface
  interface Work<T> {
    /// @param state the state at the beginning of the transaction
    T run(Transaction transaction, State state) throws SQLException, StorageException;
  }

  @FunctionalInterface
  interface Statements<T> {
    T run(Transaction transaction) throws SQLException, StorageException;
  }

  /// The last step of the transaction that creates the tables.
  @FunctionalInterface
  interface Opening<T> {
    T run(Transaction transaction, State state) throws SQLException, SpiException;
  }

  Database(
      ConnectionSource source,
      int connections,
      NewestRevision newest,
      RollbackDetector rollbacks,
      BiConsumer<String, Throwable> stopServer) {
    this.source = source;
    this.connections = connections;
    this.newest = newest;
    this.rollbacks = rollbacks;
    this.stopServer = stopServer;
  }

  /// Connects, and creates the tables if there are none.
  ///
  /// @throws SpiException also when the directory belongs to another store; nothing is created then
  <T> T open(StoreDirectory directory, Opening<T> opening) throws SpiException {
    source.check();
    T result;
    try {
      source.requireOwnSessions();
      try (Connection connection = source.getConnection()) {
        connection.setAutoCommit(false);
        Transaction transaction = new Transaction(connection);
        directory.requireStore(Schema.prepare(transaction));
        result = opening.run(transaction, State.read(transaction, ""));
        connection.commit();
      }
    } catch (SQLException e) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE,
          "DATABASE",
          "storage.postgres.url: cannot use the database: " + messageOf(e) + source.adviceFor(e),
          e);
    }
    pools = new Pools(pool("postgres", connections), pool("postgres-heartbeats", 1));
    return result;
  }

  private HikariDataSource pool(String name, int size) {
    HikariConfig settings = new HikariConfig();
    settings.setPoolName(name);
    settings.setDataSource(source);
    settings.setAutoCommit(false);
    settings.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
    settings.setMinimumIdle(1);
    settings.setMaximumPoolSize(size);
    settings.setConnectionTimeout(CONNECTION_WAIT.toMillis());
    settings.setValidationTimeout(VALIDATION_WAIT.toMillis());
    settings.setInitializationFailTimeout(-1);
    return new HikariDataSource(settings);
  }

  /// Reads from one snapshot, which has every commit that was acknowledged before.
  <T> T read(Deadline deadline, Work<T> work) throws StorageException {
    return run(
        openPools().requests(),
        deadline,
        transaction -> {
          T result = work.run(transaction, state(transaction, ""));
          transaction.rollback();
          return result;
        });
  }

  /// Changes entries or the state, while no other transaction of any server does.
  <T> T write(Deadline deadline, Work<T> work) throws StorageException {
    long began = System.nanoTime();
    try {
      if (!writing.tryLock(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)) {
        throw new StorageException(
            Code.TIMEOUT, "earlier commits took until the deadline" + watchdog.blocker());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(Code.TIMEOUT, "interrupted before the commit began", e);
    }
    try {
      return change(openPools().requests(), deadline, " FOR UPDATE", work);
    } finally {
      writing.unlock();
      writes.recordSince(began);
    }
  }

  /// Changes rows that do not depend on the revision, beside the commits of others.
  <T> T update(Deadline deadline, Work<T> work) throws StorageException {
    return change(openPools().requests(), deadline, "", work);
  }

  /// As [#update], on the connection that is reserved for the leader election.
  <T> T heartbeat(Deadline deadline, Work<T> work) throws StorageException {
    return change(openPools().heartbeats(), deadline, "", work);
  }

  private <T> T change(HikariDataSource pool, Deadline deadline, String lock, Work<T> work)
      throws StorageException {
    return run(
        pool,
        deadline,
        transaction -> {
          // Each statement sees what the transactions wrote for whose locks it has waited.
          transaction.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
          return work.run(transaction, state(transaction, lock));
        });
  }

  private State state(Transaction transaction, String lock) throws SQLException, StorageException {
    long known = newest.get();
    State state = State.read(transaction, lock);
    if (state.format() != Schema.FORMAT) {
      throw stop(Code.UNSUPPORTED, Schema.unsupported(state.format()));
    }
    if (state.revision() < known) {
      // As after a failover to an asynchronous standby. Caches have what no longer exists.
      throw stop(Code.CORRUPT, rollbacks.recordLoss(state));
    }
    newest.advanceTo(state.revision());
    return state;
  }

  /// Closes the store and stops the server, after a failure that no retry can fix.
  StorageException stop(Code code, String reason) {
    StorageException failure = new StorageException(code, reason);
    close();
    stopServer.accept(reason, failure);
    return failure;
  }

  private <T> T run(HikariDataSource pool, Deadline deadline, Statements<T> statements)
      throws StorageException {
    boolean isCommitSent = false;
    // The pool rolls back what was not committed, or closes the connection.
    try (Connection connection = connect(pool, deadline)) {
      limitWaits(connection, deadline);
      T result = statements.run(new Transaction(connection));
      if (connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE) {
        limitWaits(connection, deadline);
        long began = System.nanoTime();
        isCommitSent = true;
        connection.commit();
        syncs.recordSince(began);
      }
      return result;
    } catch (SQLException e) {
      // Without COMMIT nothing is ever applied. After it only an answer tells, and there is none.
      throw failure(isCommitSent ? Code.INDETERMINATE : codeOf(e, deadline), e);
    }
  }

  /// Runs statements that neither need the state nor lock it.
  <T> T administer(Deadline deadline, Statements<T> statements) throws StorageException {
    return run(openPools().requests(), deadline, statements);
  }

  /// Runs a statement that PostgreSQL does not allow in a transaction.
  void executeAlone(Deadline deadline, String sql) throws StorageException {
    run(
        openPools().requests(),
        deadline,
        transaction -> {
          transaction.executeAlone(sql);
          return true;
        });
  }

  private Connection connect(HikariDataSource pool, Deadline deadline)
      throws SQLException, StorageException {
    while (true) {
      requireOpen();
      if (deadline.passed()) {
        throw new StorageException(Code.TIMEOUT, "no connection to the database was free in time");
      }
      try {
        return pool.getConnection();
      } catch (SQLTransientConnectionException e) {
        // With a cause the database cannot be reached; without one the pool is busy. The pool
        // reports a cause until its next attempt, up to five seconds later. By then the heartbeats
        // may have reconnected, and a server that reports itself as ready must not fail requests.
        if (e.getCause() instanceof SQLException cause && !source.isOutdated(cause)) {
          throw cause;
        }
      }
    }
  }

  private static void limitWaits(Connection connection, Deadline deadline) throws SQLException {
    int millis = Math.clamp(deadline.remaining().toMillis() + 1, 1, Integer.MAX_VALUE);
    connection.setNetworkTimeout(Runnable::run, millis);
  }

  private Code codeOf(SQLException failure, Deadline deadline) {
    if (pools == null) {
      return Code.CLOSED;
    }
    if (deadline.passed() || Thread.currentThread().isInterrupted()) {
      return Code.TIMEOUT;
    }
    return switch (String.valueOf(failure.getSQLState())) {
      case "53100" -> Code.NO_SPACE; // disk_full
      case "55P03", "57014" -> Code.TIMEOUT; // lock_not_available, query_canceled
      case "XX001", "XX002" -> Code.CORRUPT; // data_corrupted, index_corrupted
      default -> Code.NO_LEADER;
    };
  }

  private StorageException failure(Code code, SQLException cause) {
    String blocker = code == Code.TIMEOUT ? watchdog.blocker() : "";
    return new StorageException(code, "PostgreSQL: " + messageOf(cause) + blocker, cause);
  }

  /// Returns one line. For an unknown host or a rejected certificate, only the cause is specific.
  private static String messageOf(SQLException failure) {
    String message = String.valueOf(failure.getMessage()).replaceAll("\\s*\\R\\s*", " ");
    return failure.getCause() instanceof IOException cause
            && !message.contains(String.valueOf(cause.getMessage()))
        ? message + " (" + cause + ")"
        : message;
  }

  /// Hears of the commits of all servers, until the connection breaks. What is missed meanwhile
  /// comes to light with the next transaction, since each reads the revision.
  ///
  /// Also runs the [LockWatchdog], because all other connections may be waiting for locks.
  void listen() throws StorageException {
    requireOpen();
    try (Connection connection = source.getConnection()) {
      Transaction session = new Transaction(connection);
      PGConnection postgres = connection.unwrap(PGConnection.class);
      String channel =
          session
              .first("SELECT " + CHANNEL + " FROM binnacle_state", row -> row.getString(1))
              .orElseThrow();
      session.execute("LISTEN " + postgres.escapeIdentifier(channel));
      Deadline nextCheck = Deadline.after(Duration.ZERO);
      while (!Thread.currentThread().isInterrupted()) {
        if (nextCheck.passed()) {
          // Also fails if the connection has died without a word.
          watchdog.check(session);
          nextCheck = Deadline.after(LockWatchdog.INTERVAL);
        }
        int millis = (int) nextCheck.remaining().toMillis() + 1;
        for (PGNotification commit : postgres.getNotifications(millis)) {
          newest.advanceTo(Long.parseLong(commit.getParameter()));
        }
      }
    } catch (SQLException e) {
      throw failure(Code.NO_LEADER, e);
    }
  }

  /// The median time of `COMMIT`, most of which is the database's fsync.
  Duration syncTime() {
    return syncs.median();
  }

  Duration writeTime() {
    return writes.median();
  }

  void requireOpen() throws StorageException {
    openPools();
  }

  private Pools openPools() throws StorageException {
    Pools open = pools;
    if (open == null) {
      throw new StorageException(Code.CLOSED, "the store is closed");
    }
    return open;
  }

  /// Ends all connections, also those in use.
  @Override
  public void close() {
    Pools open = pools;
    pools = null;
    if (open != null) {
      open.requests().close();
      open.heartbeats().close();
    }
  }
}

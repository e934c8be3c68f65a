package io.binnacle.examples.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.ds.PGSimpleDataSource;

/// Runs transactions, and tells by the codes of the SPI what is true after one has failed.
/// Thread-safe.
final class Database implements AutoCloseable {
  /// The channel on which each commit announces its revision.
  static final String CHANNEL = "'binnacle_' || cluster";

  private static final int FORMAT = 1;

  /// The key of the advisory lock under which the tables are created: "binnacle" in ASCII.
  private static final long CREATION_LOCK = 0x62696e6e61636c65L;

  /// A commit is on the disk before it is acknowledged, whatever the database's default is. A
  /// server that freezes within a transaction loses its locks before the others' rows expire.
  private static final String SESSION_OPTIONS =
      "-c synchronous_commit=on -c idle_in_transaction_session_timeout=3s";

  private static final Duration CONNECTION_WAIT = Duration.ofMillis(500);
  private static final Duration SILENCE = Duration.ofSeconds(5);

  private final PostgresPlugin.Config config;
  private final NewestRevision newest;
  private final BiConsumer<String, Throwable> stopServer;

  /// Writers wait here. In the database each of them would hold a connection that readers need.
  private final ReentrantLock writing = new ReentrantLock(/* fair= */ true);

  private final Latencies syncs = new Latencies();
  private final Latencies writes = new Latencies();
  private volatile @Nullable HikariDataSource pool;

  /// What a transaction does.
  @FunctionalInterface
  interface Work<T> {
    /// @param state the state at the beginning of the transaction
    T run(Transaction transaction, State state) throws SQLException, StorageException;
  }

  @FunctionalInterface
  private interface Statements<T> {
    T run(Transaction transaction) throws SQLException, StorageException;
  }

  Database(
      PostgresPlugin.Config config,
      NewestRevision newest,
      BiConsumer<String, Throwable> stopServer) {
    this.config = config;
    this.newest = newest;
    this.stopServer = stopServer;
  }

  /// Returns the source of connections, without connecting.
  ///
  /// @throws SpiException when the password cannot be read
  static PGSimpleDataSource source(PostgresPlugin.Config config) throws SpiException {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(config.url());
    source.setApplicationName("binnacle");
    // A standby may lack acknowledged commits.
    source.setTargetServerType("primary");
    source.setOptions(Objects.requireNonNullElse(source.getOptions(), "") + " " + SESSION_OPTIONS);
    source.setSocketTimeout((int) SILENCE.toSeconds());
    if (config.passwordFile().isPresent()) {
      Path file = config.passwordFile().get();
      try {
        source.setPassword(Files.readString(file).lines().findFirst().orElse(""));
      } catch (IOException e) {
        throw SpiException.misconfigured("storage.postgres.password-file: cannot be read: " + e);
      }
    }
    return source;
  }

  /// Connects, and creates the tables if there are none.
  void open() throws SpiException {
    PGSimpleDataSource source = source(config);
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      createTablesIfMissing(new Transaction(connection));
      connection.commit();
    } catch (SQLException e) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE,
          "DATABASE",
          "storage.postgres.url: cannot use the database: " + e.getMessage(),
          e);
    }
    HikariConfig settings = new HikariConfig();
    settings.setPoolName("postgres");
    settings.setDataSource(source);
    settings.setAutoCommit(false);
    settings.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
    settings.setMinimumIdle(1);
    settings.setMaximumPoolSize(config.connections());
    settings.setConnectionTimeout(CONNECTION_WAIT.toMillis());
    settings.setInitializationFailTimeout(-1);
    pool = new HikariDataSource(settings);
    // The pool has made its short wait the limit of a login, which a busy database would miss.
    source.setLoginTimeout(0);
  }

  private static void createTablesIfMissing(Transaction transaction)
      throws SQLException, SpiException {
    // Servers may start at the same time.
    transaction.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
    transaction.execute("SELECT pg_advisory_xact_lock(?)", CREATION_LOCK);
    String tables =
        "SELECT count(*) FROM pg_tables"
            + " WHERE schemaname = current_schema() AND tablename = 'binnacle_state'";
    if (transaction.number(tables) == 0) {
      try (InputStream schema = Database.class.getResourceAsStream("schema.sql")) {
        transaction.execute(new String(schema.readAllBytes(), StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    long format = transaction.number("SELECT format FROM binnacle_state");
    if (format != FORMAT) {
      throw SpiException.misconfigured(
          "storage.postgres.url: the tables have the format " + format + "; use a newer plugin");
    }
  }

  /// Reads from one snapshot, which has every commit that was acknowledged before.
  <T> T read(Deadline deadline, Work<T> work) throws StorageException {
    return run(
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
        throw new StorageException(Code.TIMEOUT, "earlier commits took until the deadline");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(Code.TIMEOUT, "interrupted before the commit began", e);
    }
    try {
      return change(deadline, " FOR UPDATE", work);
    } finally {
      writing.unlock();
      writes.recordSince(began);
    }
  }

  /// Changes rows that do not depend on the revision, beside the commits of others.
  <T> T update(Deadline deadline, Work<T> work) throws StorageException {
    return change(deadline, "", work);
  }

  private <T> T change(Deadline deadline, String lock, Work<T> work) throws StorageException {
    return run(
        deadline,
        transaction -> {
          // Each statement sees what the transactions wrote for whose locks it has waited.
          transaction.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
          return work.run(transaction, state(transaction, lock));
        });
  }

  private State state(Transaction transaction, String lock) throws SQLException, StorageException {
    long known = newest.get();
    State state = transaction.first("SELECT * FROM binnacle_state" + lock, State::of).orElseThrow();
    if (state.revision() < known) {
      // As after a failover to an asynchronous standby. Caches have what no longer exists.
      String reason =
          "the database is at revision %d, but was at %d: it has lost commits; restart all servers"
              .formatted(state.revision(), known);
      StorageException lost = new StorageException(Code.CORRUPT, reason);
      close();
      stopServer.accept(reason, lost);
      throw lost;
    }
    newest.advanceTo(state.revision());
    return state;
  }

  private <T> T run(Deadline deadline, Statements<T> statements) throws StorageException {
    boolean isCommitSent = false;
    // The pool rolls back what was not committed, or closes the connection.
    try (Connection connection = connect(deadline)) {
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

  /// Runs a statement that PostgreSQL does not allow in a transaction.
  void executeAlone(Deadline deadline, String sql) throws StorageException {
    run(
        deadline,
        transaction -> {
          transaction.executeAlone(sql);
          return true;
        });
  }

  private Connection connect(Deadline deadline) throws SQLException, StorageException {
    while (true) {
      HikariDataSource open = openPool();
      if (deadline.passed()) {
        throw new StorageException(Code.TIMEOUT, "no connection to the database was free in time");
      }
      try {
        return open.getConnection();
      } catch (SQLTransientConnectionException e) {
        // With a cause the database cannot be reached; without one the pool is busy.
        if (e.getCause() instanceof SQLException cause) {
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
    if (pool == null) {
      return Code.CLOSED;
    }
    if (deadline.passed() || Thread.currentThread().isInterrupted()) {
      return Code.TIMEOUT;
    }
    return switch (String.valueOf(failure.getSQLState())) {
      case "53100" -> Code.NO_SPACE; // disk_full
      case "XX001", "XX002" -> Code.CORRUPT; // data_corrupted, index_corrupted
      default -> Code.NO_LEADER;
    };
  }

  private static StorageException failure(Code code, SQLException cause) {
    return new StorageException(code, "PostgreSQL: " + cause.getMessage(), cause);
  }

  /// Hears of the commits of all servers, until the connection breaks. What is missed meanwhile
  /// comes to light with the next transaction, since each reads the revision.
  void listen() throws StorageException {
    try (Connection connection = openPool().getDataSource().getConnection()) {
      Transaction session = new Transaction(connection);
      PGConnection postgres = connection.unwrap(PGConnection.class);
      String channel =
          session
              .first("SELECT " + CHANNEL + " FROM binnacle_state", row -> row.getString(1))
              .orElseThrow();
      session.execute("LISTEN " + postgres.escapeIdentifier(channel));
      while (!Thread.currentThread().isInterrupted()) {
        PGNotification[] commits = postgres.getNotifications((int) SILENCE.toMillis());
        if (commits.length == 0) {
          // Fails if the connection has died without a word.
          session.execute("SELECT 1");
        }
        for (PGNotification commit : commits) {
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
    openPool();
  }

  private HikariDataSource openPool() throws StorageException {
    HikariDataSource open = pool;
    if (open == null) {
      throw new StorageException(Code.CLOSED, "the store is closed");
    }
    return open;
  }

  /// Ends all connections, also those in use.
  @Override
  public void close() {
    HikariDataSource open = pool;
    pool = null;
    if (open != null) {
      open.close();
    }
  }
}

package io.binnacle.backend.postgres;

import static io.binnacle.backend.postgres.Servers.get;
import static io.binnacle.backend.postgres.Servers.put;
import static io.binnacle.backend.postgres.Servers.putting;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.files.TextFile;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.testing.PostgresServer;
import io.binnacle.testing.TcpRelay;
import io.binnacle.testing.Tier;
import java.net.InetAddress;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// Sessions that hold locks or snapshots for too long.
@Tag(Tier.FULL)
class OtherSessionsTest {
  private final PostgresPlugin.Config config = TestDatabase.newSchema();
  @TempDir Path folder;
  private Servers servers;

  @BeforeEach
  void start() {
    servers = new Servers(folder);
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  private static boolean canWrite(PostgresBackend backend) {
    try {
      return put(backend, "/key", "1") > 0;
    } catch (StorageException e) {
      return false;
    }
  }

  @Test
  void aServerThatIsLostWithinAStatementDoesNotBlockTheOthers() throws Exception {
    PostgresBackend a = servers.start(config, "a");
    try (TcpRelay relay =
        new TcpRelay(InetAddress.getLoopbackAddress(), PostgresServer.shared().port())) {
      PostgresBackend b = servers.start(TestDatabase.through(relay.port(), config), "b");
      relay.goSilentAfter(200_000);
      assertThatThrownBy(
              () ->
                  b.store()
                      .commit(putting("/large", "x".repeat(500_000)).within(Duration.ofSeconds(2))))
          .isInstanceOf(StorageException.class);

      eventually(() -> canWrite(a));
      assertThat(get(a, "/large")).isEmpty();
    }
  }

  @Test
  void aSessionThatHoldsTheLockOfTheElectionDoesNotKeepAServerFromStarting() throws Exception {
    servers.start(config, "a").close();
    try (Connection connection = new ConnectionSource(config, TextFile::read).getConnection()) {
      connection.setAutoCommit(false);
      Transaction stalled = new Transaction(connection);
      stalled.allowPauses();
      stalled.execute("LOCK TABLE binnacle_servers IN EXCLUSIVE MODE");

      assertThat(canWrite(servers.start(config, "a"))).isTrue();
    }
  }

  @Test
  void theSessionOfAnotherProgramIsReportedButNotEnded() throws Exception {
    PostgresBackend a = servers.start(config, "a");
    try (Connection connection = new ConnectionSource(config, TextFile::read).getConnection();
        Connection ofBackup = new ConnectionSource(config, TextFile::read).getConnection()) {
      ofBackup.setAutoCommit(false);
      Transaction backup = new Transaction(ofBackup);
      backup.allowPauses();
      backup.number("SELECT count(*) FROM binnacle_entries");
      Transaction other = new Transaction(connection);
      other.execute("SET application_name = 'psql'");
      connection.setAutoCommit(false);
      other.allowPauses();
      long pid = other.number("SELECT pg_backend_pid() FROM binnacle_state FOR UPDATE");

      assertThatThrownBy(() -> put(a, "/key", "1"))
          .hasMessageEndingWith("blocked by the session with PID %d (psql)", pid);
      assertThat(other.number("SELECT 1")).isOne();
      assertThat(backup.number("SELECT 1")).isOne();
    }
  }

  @Test
  void aBlockerIsStillNamedBetweenTwoStatementsThatWaitForIt() throws Exception {
    servers.start(config, "a").close();
    ConnectionSource source = new ConnectionSource(config, TextFile::read);
    LockWatchdog watchdog = new LockWatchdog();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        Connection ofWaiter = source.getConnection();
        Connection ofHolder = source.getConnection();
        Connection ofWatchdog = source.getConnection()) {
      Transaction holder = new Transaction(ofHolder);
      holder.execute("SET application_name = 'psql'");
      ofHolder.setAutoCommit(false);
      holder.allowPauses();
      holder.execute("SELECT FROM binnacle_state FOR UPDATE");
      Transaction waiter = new Transaction(ofWaiter);
      waiter.execute("SET lock_timeout = 0");
      Future<?> wait =
          threads.submit(() -> waiter.execute("SELECT FROM binnacle_state FOR UPDATE"));
      Transaction checks = new Transaction(ofWatchdog);
      eventually(
          () -> {
            watchdog.check(checks);
            return !watchdog.blocker().isEmpty();
          });

      ofWaiter.unwrap(PGConnection.class).cancelQuery();
      assertThatThrownBy(wait::get).hasCauseInstanceOf(SQLException.class);
      watchdog.check(checks);

      assertThat(watchdog.blocker()).endsWith("(psql)");
    }
  }

  @Test
  void anOldSnapshotIsReportedUntilItEnds() throws Exception {
    PostgresBackend a;
    try (Connection connection = new ConnectionSource(config, TextFile::read).getConnection()) {
      Transaction dump = new Transaction(connection);
      dump.execute("SET application_name = 'pg_dump'");
      connection.setAutoCommit(false);
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      dump.allowPauses();
      long pid = dump.number("SELECT pg_backend_pid()");
      for (int batch = 0; batch < 10; batch++) {
        TestDatabase.execute(
            config,
            "DO 'BEGIN FOR i IN 0..1000 LOOP PERFORM txid_current(); COMMIT; END LOOP; END'");
      }
      a = servers.start(config, "a");

      assertThat(a.problems())
          .singleElement()
          .matches(problem -> !problem.critical())
          .extracting(StorageProblem::message)
          .asString()
          .contains("the session with PID " + pid + " (pg_dump) has kept a snapshot");
    }
    eventually(() -> a.problems().isEmpty());
  }
}

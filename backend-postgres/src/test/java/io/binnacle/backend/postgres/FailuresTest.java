package io.binnacle.backend.postgres;

import static io.binnacle.backend.postgres.Servers.failureOf;
import static io.binnacle.backend.postgres.Servers.get;
import static io.binnacle.backend.postgres.Servers.put;
import static io.binnacle.backend.postgres.Servers.putting;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.files.TextFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.testing.PostgresServer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the store says is true after the database has failed it.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class FailuresTest {
  private static final Duration SHORT = Duration.ofSeconds(2);

  private final PostgresPlugin.Config config = TestDatabase.newSchema();
  @TempDir Path folder;
  private Servers servers;
  private PostgresBackend backend;

  @BeforeEach
  void start() throws SpiException {
    servers = new Servers(folder);
    backend = servers.start(config, "a");
  }

  @AfterEach
  void stop() {
    servers.close();
  }

  /// Makes the database run a statement when it commits entries, or at once when it inserts them.
  private void onEntries(String when, String statement) {
    TestDatabase.execute(
        config,
        """
        CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN %s; RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER fault AFTER INSERT ON binnacle_entries
          DEFERRABLE INITIALLY %s FOR EACH ROW WHEN (NEW.key = '/fault') EXECUTE FUNCTION fault()
        """
            .formatted(statement, when));
  }

  /// Commits a key while the database waits for a lock, which is released after the failure.
  private Code failureWhileBlocked(String when) throws Exception {
    onEntries(when, "PERFORM pg_advisory_xact_lock(1)");
    try (Connection blocker = new ConnectionSource(config, TextFile::read).getConnection()) {
      new Transaction(blocker).execute("SELECT pg_advisory_lock(1)");
      return failureOf(() -> backend.store().commit(putting("/fault", "1").within(SHORT)));
    }
  }

  @Test
  void aCommitWithoutAResponseIsIndeterminate() throws Exception {
    Revisions watched = Revisions.watch(backend);
    assertThat(failureWhileBlocked("DEFERRED")).isEqualTo(Code.INDETERMINATE);
    watched.awaitAllThrough(put(backend, "/next", "1"));
    assertThat(get(backend, "/fault")).contains("1");
  }

  @Test
  void aCommitWhoseConnectionBreaksIsUnknownAndMayBeLost() throws Exception {
    onEntries("DEFERRED", "PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(60)");
    assertThat(failureOf(() -> put(backend, "/fault", "1"))).isEqualTo(Code.INDETERMINATE);
    assertThat(put(backend, "/next", "1")).isEqualTo(2);
  }

  @Test
  void aTimeoutBeforeTheCommitAppliesNothing() throws Exception {
    assertThat(failureWhileBlocked("IMMEDIATE")).isEqualTo(Code.TIMEOUT);
    assertThat(put(backend, "/next", "1")).isEqualTo(2);
  }

  @Test
  void aFullDiskAppliesNothing() throws Exception {
    onEntries("IMMEDIATE", "RAISE disk_full");
    assertThat(failureOf(() -> put(backend, "/fault", "1"))).isEqualTo(Code.NO_SPACE);
    assertThat(put(backend, "/next", "1")).isEqualTo(2);
  }

  @Test
  void anUpgradeOfTheTablesStopsTheServer() throws Exception {
    TestDatabase.execute(config, "UPDATE binnacle_state SET format = 2");
    eventually(() -> !servers.stopReasons.isEmpty());
    assertThat(servers.stopReasons.getFirst()).contains("have the format 2");
    assertThat(failureOf(() -> put(backend, "/key", "1"))).isEqualTo(Code.CLOSED);
  }

  @Test
  void anErrorDoesNotQuoteTheValue() {
    TestDatabase.execute(config, "ALTER TABLE binnacle_entries ADD CHECK (value IS NULL)");
    assertThatThrownBy(() -> put(backend, "/key", "sesame"))
        .hasMessageContaining("violates check constraint")
        .hasMessageNotContaining("Failing row");
  }

  @Test
  void aRotatedPasswordIsUsedWithoutARestart() throws Exception {
    TestDatabase.execute(config, "CREATE ROLE rotating SUPERUSER LOGIN PASSWORD 'first'");
    Path file = Files.writeString(folder.resolve("password"), "first\n");
    String url = config.url().replace("user=binnacle", "user=rotating");
    PostgresBackend rotating =
        servers.start(
            new PostgresPlugin.Config(url, Optional.of(file), 2, config.compactionInterval()), "b");

    Files.writeString(file, "second\n");
    TestDatabase.execute(config, "ALTER ROLE rotating PASSWORD 'second'");
    String sessions = " FROM pg_stat_activity WHERE usename = 'rotating'";
    put(backend, "/key", "1");
    TestDatabase.execute(config, "SELECT pg_terminate_backend(pid, 60000)" + sessions);

    eventually(
        () -> {
          try {
            return get(rotating, "/key").isPresent();
          } catch (StorageException e) {
            return false;
          }
        });
  }

  @Test
  void requestsSucceedOnceAnyConnectionReachesTheDatabaseAgain() throws Exception {
    ConnectionSource source = new ConnectionSource(config, TextFile::read);
    StoreDirectory directory = new StoreDirectory(folder.resolve("b"));
    NewestRevision newest = new NewestRevision();
    RollbackDetector rollbacks = new RollbackDetector(directory, newest);
    Database.Work<Long> revision = (_, state) -> state.revision();
    try (Database database = new Database(source, 1, newest, rollbacks, (_, _) -> {})) {
      long before = database.open(directory, (_, state) -> state.revision());
      PostgresServer.shared().crash();
      try {
        // Meanwhile, the pause between the pool's attempts to connect grows to seconds.
        for (int i = 0; i < 7; i++) {
          assertThat(failureOf(() -> database.read(Deadline.usual(), revision)))
              .isEqualTo(Code.NO_LEADER);
        }
      } finally {
        PostgresServer.shared().start();
      }
      source.getConnection().close();
      assertThat(database.read(Deadline.usual(), revision)).isEqualTo(before);
    }
  }

  @Test
  void aWrongPasswordFailsStartup() throws Exception {
    Optional<Path> password = Optional.of(Files.writeString(folder.resolve("password"), "wrong"));
    PostgresPlugin.Config wrong =
        new PostgresPlugin.Config(config.url(), password, 2, config.compactionInterval());
    assertThatThrownBy(() -> servers.start(wrong, "b"))
        .hasMessageContaining("storage.postgres.url: cannot use the database")
        .hasMessageContaining("password authentication failed");
  }
}

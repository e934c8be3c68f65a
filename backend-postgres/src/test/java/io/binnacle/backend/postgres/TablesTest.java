package io.binnacle.backend.postgres;

import static io.binnacle.backend.postgres.Servers.get;
import static io.binnacle.backend.postgres.Servers.put;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is particular to the tables of this store.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class TablesTest {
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

  @Test
  void keysThatDifferOnlyBeyondTheIndexAreKeptApartAndInOrder() throws Exception {
    PostgresBackend backend = servers.start(config, "a");
    // Random, so that the database cannot compress it to the size of an index entry.
    byte[] random = new byte[3000];
    new Random(1).nextBytes(random);
    String common = Base64.getEncoder().encodeToString(random);
    for (String last : List.of("c", "a", "d", "b")) {
      put(backend, common + last, last);
    }
    KeyRange range = new KeyRange(Bytes.utf8(common + "b"), Optional.of(Bytes.utf8(common + "d")));
    assertThat(backend.store().list(range, ListOptions.latest()).entries())
        .map(entry -> entry.value().utf8())
        .containsExactly("b", "c");
    assertThat(get(backend, common + "a")).contains("a");
  }

  @Test
  void aHistoryOfLargeValuesIsWatchedInParts() throws Exception {
    PostgresBackend backend = servers.start(config, "a");
    for (int i = 0; i < 8; i++) {
      put(backend, "/key", "x".repeat(1 << 20));
    }
    Revisions.watch(backend).awaitAllThrough(9);
  }

  @Test
  void theLeaderDeletesOldHistory() throws Exception {
    PostgresBackend backend =
        servers.start(
            new PostgresPlugin.Config(
                config.url(), config.passwordFile(), 2, Duration.ofMillis(50)),
            "a");
    put(backend, "/key", "1");
    long last = put(backend, "/key", "2");
    eventually(() -> TestDatabase.number(config, "SELECT count(*) FROM binnacle_entries") == 1);
    assertThat(backend.maintenance().compactedRevision()).isEqualTo(last);
    assertThat(get(backend, "/key")).contains("2");
  }

  @Test
  void serversThatStartAtOnceCreateThemOnce() throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<PostgresBackend> a = threads.submit(() -> servers.start(config, "a"));
      Future<PostgresBackend> b = threads.submit(() -> servers.start(config, "b"));
      put(a.get(), "/key", "1");
      assertThat(get(b.get(), "/key")).contains("1");
    }
  }

  @Test
  void aSnapshotIsNotRestoredOverData() throws Exception {
    PostgresBackend backend = servers.start(config, "a");
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    BackupWriter.write(snapshot, backend.maintenance()::snapshot);
    put(backend, "/key", "1");
    backend.close();

    PostgresBackend other = servers.create(config, "b");
    assertThatThrownBy(
            () ->
                other
                    .maintenance()
                    .restore(
                        BackupReader.open(new ByteArrayInputStream(snapshot.toByteArray())), 0))
        .hasMessageContaining("the database contains a store with other data");
    assertThat(get(servers.start(config, "a"), "/key")).contains("1");
  }

  @Test
  void aRestoreCanBeRepeatedUntilTheStoreIsUsed() throws Exception {
    PostgresBackend source = servers.start(TestDatabase.newSchema(), "source");
    put(source, "/key", "1");
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    long revision = BackupWriter.write(snapshot, source.maintenance()::snapshot);

    // The amount follows the clock, so it differs each time, and can even shrink.
    restore(snapshot, 100);
    restore(snapshot, 200);
    restore(snapshot, 100);
    PostgresBackend restored = servers.start(config, "a");
    assertThatThrownBy(() -> restore(snapshot, 100)).hasMessageContaining("a running server");
    assertThat(put(restored, "/key", "2")).isEqualTo(revision + 201);
  }

  private void restore(ByteArrayOutputStream snapshot, long revisionBump) throws Exception {
    servers
        .create(config, "a")
        .maintenance()
        .restore(BackupReader.open(new ByteArrayInputStream(snapshot.toByteArray())), revisionBump);
  }

  @Test
  void aServerDoesNotStartEmptyOnAnotherDatabase() throws Exception {
    servers.start(config, "a").close();
    PostgresPlugin.Config other = TestDatabase.newSchema();

    assertThatThrownBy(() -> servers.start(other, "a"))
        .hasMessageContaining("does not contain the store that this server used before");
    String tables = "SELECT count(*) FROM pg_tables WHERE schemaname = current_schema()";
    assertThat(TestDatabase.number(other, tables)).isZero();

    Files.delete(folder.resolve("a/store-id"));
    assertThat(put(servers.start(other, "a"), "/key", "1")).isEqualTo(2);
  }

  @Test
  void tablesOfANewerFormatAreRejected() throws Exception {
    servers.start(config, "a").close();
    TestDatabase.execute(config, "UPDATE binnacle_state SET format = 2");
    assertThatThrownBy(() -> servers.start(config, "a")).hasMessageContaining("have the format 2");
  }
}

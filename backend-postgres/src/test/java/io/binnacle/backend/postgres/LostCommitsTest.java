package io.binnacle.backend.postgres;

import static io.binnacle.backend.postgres.Servers.failureOf;
import static io.binnacle.backend.postgres.Servers.get;
import static io.binnacle.backend.postgres.Servers.put;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A database that has gone back in time, and an interrupted restore.
@Tag(Tier.FULL)
class LostCommitsTest {
  private static final long BUMP = 1_000_000;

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

  /// Returns the revision of a commit that the database can then lose.
  private static long writeTwice(PostgresBackend backend) throws StorageException {
    put(backend, "/kept", "1");
    return put(backend, "/lost", "1");
  }

  private void loseTheSecondCommit() {
    TestDatabase.execute(
        config,
        "DELETE FROM binnacle_entries WHERE revision > 2; UPDATE binnacle_state SET revision = 2");
  }

  private void assertRefused(String name) {
    assertThatThrownBy(() -> servers.start(config, name))
        .hasMessageContainingAll("but was at 3", "binnacle bump-revision");
  }

  private long bump() throws StorageException {
    return servers
        .create(config, "a")
        .maintenance()
        .revisionRepair()
        .orElseThrow()
        .bumpRevision(BUMP);
  }

  @Test
  void aServerStopsAndStartsAgainOnlyAfterTheRepair() throws Exception {
    PostgresBackend a = servers.start(config, "a");
    long seen = writeTwice(a);
    loseTheSecondCommit();
    eventually(() -> !servers.stopReasons.isEmpty());
    assertThat(servers.stopReasons.getFirst())
        .contains("is at revision 2, but was at 3", "binnacle bump-revision");
    assertThat(failureOf(() -> put(a, "/key", "2"))).isEqualTo(Code.CLOSED);
    a.close();
    assertRefused("a");

    TestDatabase.execute(config, "UPDATE binnacle_servers SET expires = now()");
    assertThat(bump()).isEqualTo(seen + BUMP);

    PostgresBackend repaired = servers.start(config, "a");
    assertThat(get(repaired, "/kept")).contains("1");
    assertThat(put(repaired, "/new", "1")).isEqualTo(seen + BUMP + 1);
    assertThat(failureOf(() -> repaired.store().count(KeyRange.all(), ReadOptions.at(seen))))
        .isEqualTo(Code.COMPACTED);
    assertThat(failureOf(this::bump)).as("while a server runs").isEqualTo(Code.MEMBER);
  }

  @Test
  void aLossIsFoundAtTheStartAndNotForgottenWhenOthersWrite() throws Exception {
    PostgresBackend a = servers.start(config, "a");
    writeTwice(a);
    a.close();
    loseTheSecondCommit();
    assertRefused("a");

    assertThat(writeTwice(servers.start(config, "new"))).isEqualTo(4);
    assertRefused("a");
  }

  @Test
  void aRunningServerRecordsItsRevisionInCaseItIsKilled() throws Exception {
    writeTwice(servers.start(config, "a"));

    eventually(() -> Files.readString(folder.resolve("a/highest-revision")).endsWith(" 3\n"));
  }

  @Test
  void noServerStartsBeforeAnInterruptedRestoreIsRepeated() throws Exception {
    PostgresBackend source = servers.start(TestDatabase.newSchema(), "source");
    writeTwice(source);
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    BackupWriter.write(snapshot, source.maintenance()::snapshot);
    SnapshotSource interrupted =
        new SnapshotSource() {
          @Override
          public SnapshotHeader header() {
            return new SnapshotHeader(2, new TreeMap<>(), 1);
          }

          @Override
          public Optional<Entry> next() {
            throw new IllegalStateException("killed");
          }
        };
    assertThatThrownBy(() -> servers.create(config, "a").maintenance().restore(interrupted, 0))
        .hasMessage("killed");

    assertThatThrownBy(() -> servers.start(config, "b"))
        .hasMessageContaining("a restore into the database has not finished");
    servers
        .create(config, "a")
        .maintenance()
        .restore(BackupReader.open(new ByteArrayInputStream(snapshot.toByteArray())), 0);
    assertThat(get(servers.start(config, "b"), "/kept")).contains("1");
  }
}

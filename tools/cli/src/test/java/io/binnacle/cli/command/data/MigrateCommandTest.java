package io.binnacle.cli.command.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.mvcc.Backup;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrateCommandTest {
  private static final long LEASE = 9;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final List<Entry> ENTRIES =
      List.of(
          new Entry(Bytes.utf8("/large"), Bytes.wrap(new byte[100_000]), 2, 40, 3, 0),
          new Entry(Bytes.utf8("/leased"), Bytes.utf8("v"), 5, 5, 1, LEASE));

  @SuppressWarnings("NullAway.Init")
  private static PluginRegistry plugins;

  @TempDir private Path folder;

  @BeforeAll
  static void loadPlugins() throws Exception {
    plugins =
        PluginRegistry.load(
            MigrateCommandTest.class.getClassLoader(), Optional.empty(), PluginSections.NONE);
  }

  @AfterAll
  static void closePlugins() {
    plugins.close();
  }

  private static byte[] snapshot() throws StorageException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    BackupWriter.write(
        out, new Backup(42, new TreeMap<>(Map.of(LEASE, HOUR_MILLIS)), ENTRIES)::writeTo);
    return out.toByteArray();
  }

  private static OfflineStore storeOf(Path data, String store) throws Exception {
    return OfflineStore.of(data, ExtensionChoice.of(ExtensionPoint.STORAGE, store, ""), plugins);
  }

  private static Path filled(Path data, String store) throws Exception {
    try (DataDirectory directory = DataDirectory.open(data, "");
        OfflineStore empty = storeOf(data, store)) {
      directory.recordStore(store, "");
      empty.restore(new ByteArrayInputStream(snapshot()), 0);
    }
    return data;
  }

  private static void assertWhole(Path data, String store) throws Exception {
    assertThat(DataDirectory.storeIn(data, "none")).isEqualTo(store);
    assertThat(data.resolve("store.new")).doesNotExist();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OfflineStore files = storeOf(data, store)) {
      files.read(out);
    }
    assertThat(out.toByteArray()).isEqualTo(snapshot());
  }

  private CommandRun migrate(Path data, String to) {
    return CommandRun.of(folder, "migrate", "--data-dir=" + data, "--to=" + to);
  }

  private static void assertRefused(CommandRun run, int status, String message) {
    assertThat(run.err()).contains(message).hasLineCount(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.status()).isEqualTo(status);
  }

  @Test
  void keysLeasesAndRevisionsGoThereAndBack() throws Exception {
    Path data = filled(folder.resolve("data"), "h2");

    CommandRun there = migrate(data, "raft-mapdb");
    assertThat(there.out())
        .as(there.err())
        .contains("migrated from h2 to raft-mapdb: revision 42, 2 keys", "previous-1");
    assertWhole(data, "raft-mapdb");
    assertThat(migrate(data, "raft-mapdb").out()).contains("already uses the store raft-mapdb");

    CommandRun back =
        CommandRun.of(folder, "migrate", "--data-dir=" + data, "--to=h2", "--store=raft-mapdb");
    assertThat(back.status()).as(back.err()).isZero();
    assertThat(back.err()).contains("warning: --store: change it to h2");
    assertWhole(data, "h2");
    assertWhole(data.resolve("previous-1"), "h2");
    assertWhole(data.resolve("previous-2"), "raft-mapdb");
  }

  @Test
  void aRejectedMigrationChangesNothing() throws Exception {
    Path data = filled(folder.resolve("data"), "raft-mapdb");

    assertRefused(migrate(data, ""), ExitStatus.USAGE, "--to STORE is required");
    assertRefused(migrate(data, "memory"), ExitStatus.USAGE, "this store is not persistent");
    assertRefused(migrate(data, "h3"), ExitStatus.USAGE, "--to");
    assertRefused(migrate(folder.resolve("typo"), "h2"), ExitStatus.USAGE, "there is no store");
    assertThat(folder.resolve("typo")).doesNotExist();
    try (DataDirectory _ = DataDirectory.open(data, "")) {
      assertRefused(migrate(data, "h2"), ExitStatus.FAILURE, "in use by process");
    }
    Path elsewhere = Files.move(data.resolve("store"), folder.resolve("elsewhere"));
    Files.createSymbolicLink(data.resolve("store"), elsewhere);
    assertRefused(migrate(data, "h2"), ExitStatus.USAGE, "a symlink or a mount point");

    assertWhole(data, "raft-mapdb");
  }

  @Test
  void aDamagedStoreIsNotMigrated() throws Exception {
    Path data = filled(folder.resolve("data"), "raft-mapdb");
    byte[] damaged = snapshot();
    damaged[damaged.length / 2] ^= 1;
    Files.write(data.resolve("store/restore"), damaged);

    assertRefused(migrate(data, "h2"), ExitStatus.FAILURE, "the store was not replaced");

    assertThat(data.toFile().list()).containsOnly(".gitignore", "lock", "store", "store.name");
    assertThat(data.resolve("store/restore")).hasBinaryContent(damaged);
  }

  @Test
  @Tag(Tier.FULL)
  void rootDoesNotTakeTheStoreAwayFromItsUser() throws Exception {
    assertThat(System.getProperty("user.name")).as("only root can change owners").isEqualTo("root");
    Path data = filled(folder.resolve("data"), "raft-mapdb");
    Files.setOwner(
        data.resolve("store"),
        data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));

    assertRefused(migrate(data, "h2"), ExitStatus.USAGE, "belongs to nobody");

    assertWhole(data, "raft-mapdb");
  }
}

package io.binnacle.cli.datadirectory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.ErrorKind;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
  @TempDir Path folder;

  private DataDirectory open(boolean ephemeral) throws StartException {
    return DataDirectory.open(folder.resolve("data"), ephemeral, "--data-dir");
  }

  @Test
  void gitIgnoresTheDirectoryUnlessTheUserDecidesOtherwise() throws Exception {
    try (DataDirectory data = open(false)) {
      Path file = data.path().resolve(".gitignore");
      data.recordStore("h2", "--store");
      assertThat(file).hasContent("*");

      Files.writeString(file, "pki");
      data.recordStore("h2", "--store");
      assertThat(file).hasContent("pki");
    }
  }

  @Test
  void aSecondOwnerIsRejectedUntilTheFirstIsGone() throws Exception {
    try (DataDirectory first = open(false)) {
      assertThat(first.path().resolve("lock"))
          .hasContent(Long.toString(ProcessHandle.current().pid()));
      assertThatThrownBy(() -> open(false))
          .isInstanceOfSatisfying(
              StartException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.UNAVAILABLE))
          .hasMessage(
              "--data-dir %s: in use by process %d",
              folder.resolve("data"), ProcessHandle.current().pid());
    }
    open(false).close();
  }

  /// systemd restarts a server after a failure, but not after an error in its configuration.
  @Test
  void aReadOnlyDiskIsNoErrorInTheConfiguration() {
    IOException readOnly = new FileSystemException("lock", null, "Read-only file system");
    assertThat(DataDirectory.unusable("--data-dir", folder, readOnly).kind())
        .isEqualTo(ErrorKind.UNAVAILABLE);
    assertThat(
            DataDirectory.unusable("--data-dir", folder, new AccessDeniedException("lock")).kind())
        .isEqualTo(ErrorKind.CALLER);
  }

  @Test
  void persistentDataIsKept() throws Exception {
    try (DataDirectory data = open(false)) {
      Files.writeString(data.path().resolve("a"), "1");
    }
    open(false).close();
    assertThat(folder.resolve("data/a")).hasContent("1");
  }

  /// A later release may be the next to open the directory, so these names never change.
  @Test
  void aRestoreThatWasKilledIsFinishedOnlyIfItsStoreIsComplete() throws Exception {
    Path data = folder.resolve("data");
    Path building = data.resolve("restore.new");
    Files.createDirectories(building.resolve("store"));
    Files.writeString(building.resolve("store/a"), "1");
    Files.writeString(building.resolve("store.name"), "h2\n");
    assertThat(new StagedRestore(data).isInterrupted()).isTrue();

    Path ready = Files.move(building, data.resolve("restore.ready"));
    open(false).close();

    assertThat(data.resolve("store/a")).hasContent("1");
    assertThat(data.resolve("store.name")).hasContent("h2");
    assertThat(ready).doesNotExist();
  }

  @Test
  void onlyTheStoreThatFilledADirectoryMayHaveIt() throws Exception {
    try (DataDirectory data = open(false)) {
      data.recordStore("h2", "--store");
      data.recordStore("ledger", "--store");
      Files.createDirectories(data.path().resolve("store"));
      data.recordStore("h2", "--store");
      Files.writeString(data.path().resolve("store/a"), "1");
      data.recordStore("h2", "--store");
      assertThatThrownBy(() -> data.recordStore("ledger", "BINNACLE_STORE"))
          .isInstanceOfSatisfying(
              StartException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.CALLER))
          .hasMessage(
              "BINNACLE_STORE ledger: %s already uses the store h2; use --store h2 or another"
                  + " directory",
              data.path());
    }
  }

  @Test
  void aStoreFromBeforeItsNameWasKeptIsKnownByItsFiles() throws Exception {
    try (DataDirectory data = open(false)) {
      Path store = Files.createDirectories(data.path().resolve("store"));
      Files.writeString(store.resolve("tables.mv.db"), "1");
      assertThatThrownBy(() -> data.recordStore("raft-mapdb", "--store"))
          .hasMessageContaining("already uses the store h2");
      data.recordStore("h2", "--store");
    }
  }

  @Test
  void aStoreThatOthersCouldReadIsClosedAndTheDataDirectoryLeftAlone() throws Exception {
    Path data = Files.createDirectories(folder.resolve("data"));
    Path store = Files.createDirectories(data.resolve("store"));
    Set<PosixFilePermission> open = PosixFilePermissions.fromString("rwxr-xr-x");
    Files.setPosixFilePermissions(data, open);
    Files.setPosixFilePermissions(store, open);
    open(false).close();
    assertThat(Files.getPosixFilePermissions(data)).isEqualTo(open);
    Set<PosixFilePermission> closed = PosixFilePermissions.fromString("rwx------");
    assertThat(Files.getPosixFilePermissions(store)).isEqualTo(closed);
    Files.delete(store);
    open(false).close();
    assertThat(Files.getPosixFilePermissions(store)).isEqualTo(closed);
  }

  @Test
  void replacesAnEmptyStoreName() throws Exception {
    try (DataDirectory data = open(false)) {
      Files.writeString(data.path().resolve("store/member"), "1");
      Files.writeString(data.path().resolve("store.name"), "");
      data.recordStore("raft-mapdb", "--store");
      assertThat(data.path().resolve("store.name")).hasContent("raft-mapdb");
    }
  }

  @Test
  void ephemeralDataIsRemovedWithTheDirectory() throws Exception {
    try (DataDirectory data = open(true)) {
      Files.createDirectories(data.path().resolve("store/deep"));
      Files.writeString(data.path().resolve("store/deep/a"), "1");
    }
    assertThat(folder.resolve("data")).doesNotExist();
  }

  @Test
  void theRestOfAnEphemeralOwnerThatWasKilledIsRemoved() throws Exception {
    Path data = Files.createDirectories(folder.resolve("data"));
    Files.writeString(data.resolve("ephemeral"), "");
    Files.writeString(data.resolve("old"), "1");
    try (DataDirectory directory = open(false)) {
      assertThat(directory.path()).isDirectoryNotContaining("glob:**{old,ephemeral}");
    }
  }

  @Test
  void anEphemeralOwnerDoesNotTakePersistentData() throws Exception {
    Path data = Files.createDirectories(folder.resolve("data"));
    Files.writeString(data.resolve("mine"), "1");
    assertThatThrownBy(() -> open(true))
        .isInstanceOfSatisfying(
            StartException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.CALLER))
        .hasMessageStartingWith("--ephemeral: --data-dir " + data + " contains persistent data");
    assertThat(data.resolve("mine")).hasContent("1");
    open(false).close();
  }

  @Test
  void aFileInTheWayIsNamed() throws Exception {
    Files.writeString(folder.resolve("data"), "a file");
    assertThatThrownBy(() -> open(false))
        .hasMessageStartingWith("--data-dir " + folder.resolve("data") + ": cannot be used");
  }
}

package io.binnacle.cli.datadirectory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cli.command.CommandRun;
import io.binnacle.cluster.backup.RecordedSettings;
import io.binnacle.cluster.backup.RecoveryFileCollector;
import io.binnacle.cluster.backup.RecoveryFileSource;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.SettingsRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The data directory is world-writable, since only root could give it to another user.
class DirectoryTrustTest {
  @TempDir private Path folder;

  private Path data;
  private Path outside;

  @BeforeEach
  void createDirectory() throws IOException {
    data = Files.createDirectory(folder.toRealPath().resolve("data"));
    outside = Files.writeString(folder.resolve("outside"), "precious");
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  private void makePrivate() throws IOException {
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @CsvSource({"lock, ../outside", "store, ..", "store/tables.mv.db, ../../missing"})
  void aSymlinkOutOfTheDirectoryIsRejected(String name, String target) throws Exception {
    Path link = data.resolve(name);
    Files.createDirectories(link.getParent());
    Files.createSymbolicLink(link, Path.of(target));

    assertThatThrownBy(() -> DataDirectory.open(data, "--data-dir"))
        .hasMessageStartingWith(link + ": is a symlink out of a directory")
        .hasMessageContaining("writable by all users");
    assertThat(outside).hasContent("precious");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "doctor",
        "certs list",
        "kubeconfig",
        "kubeconfig create --user=u",
        "config check"
      })
  void commandsReadNothingThroughASymlink(String command) throws Exception {
    Files.createSymbolicLink(data.resolve("admin.kubeconfig"), outside);
    CommandRun run = CommandRun.of(folder, (command + " --data-dir=" + data).split(" ", -1));
    assertThat(run.err()).contains("is a symlink out of a directory");
  }

  @Test
  void theDirectoryIsUsableWithSymlinksInsideIt() throws Exception {
    Files.createDirectory(data.resolve("real"));
    Files.createSymbolicLink(data.resolve("store"), Path.of("real"));
    DataDirectory.open(data, "--data-dir").close();
    assertThat(data.resolve("lock")).isNotEmptyFile();
  }

  @Test
  void aPrivateDirectoryMayHaveAnySymlinkButTheLock() throws Exception {
    makePrivate();
    Files.createSymbolicLink(data.resolve("store"), Files.createDirectory(folder.resolve("disk")));
    DataDirectory.open(data, "--data-dir").close();

    Files.delete(data.resolve("lock"));
    Files.createSymbolicLink(data.resolve("lock"), outside);
    assertThatThrownBy(() -> DataDirectory.open(data, "--data-dir"))
        .hasMessageContaining("is a symlink");
    assertThat(outside).hasContent("precious");
  }

  @Test
  void aBackupIncludesAnOutsideFileOnlyIfItsOwnSettingsNameIt() throws Exception {
    Path inside =
        Files.writeString(Files.createDirectory(data.resolve("pki")).resolve("ca.key"), "k");
    String name = "restored-config/token-auth-file";
    new RecordedSettings(
            Map.of(), Map.of(name, outside.toString()), List.of(), Optional.empty(), Map.of())
        .writeTo(data);
    String key = data.relativize(inside).toString();

    assertThat(backedUp(Map.of())).containsExactly(key);
    assertThat(backedUp(Map.of(Setting.AUTHENTICATION.tokenAuthFile, outside.toString())))
        .containsExactly(key, name);
    makePrivate();
    assertThat(backedUp(Map.of())).containsExactly(key, name);
  }

  private Set<String> backedUp(Map<Setting<?>, String> flags) throws Exception {
    Configuration configuration = Configuration.of(flags, Map.of(), Optional.empty());
    RecoveryFileSource source = SettingsRecorder.recoveryFiles(configuration, data);
    // The directory has no real keys.
    return RecoveryFileCollector.collect(
            new RecoveryFileSource(data, source.isAllowed(), _ -> List.of()))
        .files()
        .files()
        .keySet();
  }
}

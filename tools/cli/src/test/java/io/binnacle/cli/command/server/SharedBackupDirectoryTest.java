package io.binnacle.cli.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.files.DurableDirectory;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which files in a shared directory a cluster rotates. A backup on request names no cluster, so
/// none deletes it, even under a scheduled name.
@Tag(Tier.FULL)
class SharedBackupDirectoryTest {
  @TempDir private Path folder;

  @Test
  void eachClusterDeletesOnlyItsOwnBackups() throws Exception {
    Path backups = Files.createDirectory(folder.resolve("backups"));
    Path unnamed = backups.resolve("binnacle-20200101T000000.000Z.backup");
    Files.write(folder.resolve("key"), new byte[32]);
    try (ServerHere _ = start("original", "--store=h2")) {
      ServerHere.run("backup", unnamed.toString(), dataDir("original"), keyFile());
    }

    Path ofOriginal = rotate("original");
    rotate("unrelated");
    ServerHere.run("restore", ofOriginal.toString(), dataDir("copy"), keyFile());
    rotate("copy");
    assertThat(ofOriginal).exists();

    ServerHere.run("migrate", "--to=raft-mapdb", dataDir("original"));
    Path ofMigrated = rotate("original");
    assertThat(ofOriginal).doesNotExist();

    DurableDirectory.deleteTree(folder.resolve("original/store"));
    rotate("original");
    assertThat(ofMigrated).exists();
    assertThat(unnamed).exists();
  }

  /// Runs a cluster until it has deleted one of its new backups, and returns the newest backup.
  private Path rotate(String name) throws Exception {
    Set<Path> before = Set.copyOf(backups());
    try (ServerHere _ =
        start(
            name,
            "--backup-dir=" + folder.resolve("backups"),
            "--backup-key-file=" + folder.resolve("key"),
            "--backup-interval=1s",
            "--backup-keep=1")) {
      Polling.eventually(() -> !before.containsAll(backups()));
      Path first = backups().getLast();
      Polling.eventually(() -> !Files.exists(first));
    }
    return backups().getLast();
  }

  private List<Path> backups() throws IOException {
    return DurableDirectory.list(folder.resolve("backups")).stream()
        .filter(file -> file.toString().endsWith(".backup"))
        .toList();
  }

  private ServerHere start(String name, String... flags) throws Exception {
    return ServerHere.start(
        folder.resolve(name),
        Stream.concat(
                Stream.of(flags), Stream.of("--controllers=-*", "--scheduler=false", "--nodes=0"))
            .toArray(String[]::new));
  }

  private String keyFile() {
    return "--key-file=" + folder.resolve("key");
  }

  private String dataDir(String name) {
    return "--data-dir=" + folder.resolve(name);
  }
}

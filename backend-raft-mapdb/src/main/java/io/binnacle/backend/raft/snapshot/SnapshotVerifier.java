package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Verifies the snapshots in a directory without changing anything.
public final class SnapshotVerifier {
  /// A snapshot and, if it is damaged, a message that names the file and the damage.
  public record CheckedSnapshot(SnapshotFile file, Optional<String> damage) {}

  /// Reads a snapshot, and throws a [DamagedSnapshotException] if it is damaged.
  private interface Check {
    void run(SnapshotFile file) throws IOException;
  }

  private SnapshotVerifier() {}

  /// Reads every row of every snapshot.
  public static List<CheckedSnapshot> verifyRows(Path directory) throws IOException {
    return check(
        files(directory).stream(),
        file -> SnapshotStore.load(file, SnapshotThrottle.none(), EntryPlacement.NO_VALUES));
  }

  /// Compares every snapshot with its checksum. Files are large, so they are read in parallel.
  public static List<CheckedSnapshot> verifyChecksums(Path directory) throws IOException {
    return check(
        files(directory).parallelStream(),
        file -> SnapshotFooter.check(file.path(), SnapshotThrottle.none()));
  }

  private static List<SnapshotFile> files(Path directory) throws IOException {
    List<SnapshotFile> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory)) {
        for (Path path : paths) {
          SnapshotFile.of(path).ifPresent(files::add);
        }
      }
    }
    return files;
  }

  private static List<CheckedSnapshot> check(Stream<SnapshotFile> files, Check check)
      throws IOException {
    try {
      return files.map(file -> check(file, check)).toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static CheckedSnapshot check(SnapshotFile file, Check check) {
    try {
      return new CheckedSnapshot(file, findDamage(file, check));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<String> findDamage(SnapshotFile file, Check check) throws IOException {
    try {
      check.run(file);
      return Optional.empty();
    } catch (DamagedSnapshotException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}

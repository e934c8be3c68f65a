package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Verifies the snapshots in a directory without changing anything.
public final class SnapshotVerifier {
  /// A snapshot and, if it is damaged, a description of the damage.
  public record CheckedSnapshot(SnapshotFile file, Optional<String> damage) {}

  /// Reads a snapshot, and throws a [DamagedSnapshotException] if it is damaged.
  private interface Check {
    void run(SnapshotFile file) throws IOException;
  }

  private SnapshotVerifier() {}

  /// Reads every row of every snapshot.
  public static List<CheckedSnapshot> verifyRows(Path directory) throws IOException {
    List<CheckedSnapshot> checked = new ArrayList<>();
    for (SnapshotFile file : files(directory)) {
      checked.add(new CheckedSnapshot(file, findDamage(file, SnapshotStore::loadWithoutValues)));
    }
    return checked;
  }

  /// Compares snapshots with their checksums, from the newest to the first one that is undamaged. A
  /// start loads that one, and does not need the older ones.
  public static List<CheckedSnapshot> verifyChecksums(Path directory) throws IOException {
    Check checksum = file -> SnapshotFooter.check(file.path(), SnapshotThrottle.none());
    List<CheckedSnapshot> checked = new ArrayList<>();
    for (SnapshotFile file : files(directory).reversed()) {
      checked.add(new CheckedSnapshot(file, findDamage(file, checksum)));
      if (checked.getLast().damage().isEmpty()) {
        break;
      }
    }
    return checked;
  }

  /// Returns the snapshots, the newest last.
  private static List<SnapshotFile> files(Path directory) throws IOException {
    return Files.isDirectory(directory) ? SnapshotFile.list(directory) : List.of();
  }

  private static Optional<String> findDamage(SnapshotFile file, Check check) throws IOException {
    try {
      check.run(file);
      return Optional.empty();
    } catch (DamagedSnapshotException e) {
      return Optional.of(e.reason());
    }
  }
}

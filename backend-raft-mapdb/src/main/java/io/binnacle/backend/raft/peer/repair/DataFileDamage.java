package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.backend.raft.snapshot.SnapshotFile;
import java.nio.file.Path;
import java.util.Optional;

/// Damage in the log or in a snapshot of a running member.
///
/// @param index identifies the file also after it is renamed: the entry with which a log file
///   begins, or with which a snapshot or a gap ends
/// @param snapshot empty for the log
record DataFileDamage(FileCorruption damage, long index, Optional<SnapshotFile> snapshot) {
  static DataFileDamage inLog(Path file, long index, String damage) {
    return new DataFileDamage(FileCorruption.recoverable(file, damage), index, Optional.empty());
  }

  static DataFileDamage in(SnapshotFile snapshot, String damage) {
    return new DataFileDamage(
        FileCorruption.recoverable(snapshot.path(), damage),
        snapshot.index(),
        Optional.of(snapshot));
  }

  boolean isInSameFile(DataFileDamage other) {
    return index == other.index && snapshot.equals(other.snapshot);
  }
}

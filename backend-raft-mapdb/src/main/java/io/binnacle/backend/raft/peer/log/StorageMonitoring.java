package io.binnacle.backend.raft.peer.log;

import io.binnacle.backend.raft.peer.transfer.SnapshotMeters;
import io.binnacle.spi.Meters;

/// Where the parts of a member report on the files that they read and write.
public record StorageMonitoring(FileProblems problems, SnapshotMeters snapshots) {
  /// Returns reports that only reach the log.
  public static StorageMonitoring logOnly() {
    return new StorageMonitoring(
        new FileProblems(Meters.none(), () -> {}), new SnapshotMeters(Meters.none()));
  }
}

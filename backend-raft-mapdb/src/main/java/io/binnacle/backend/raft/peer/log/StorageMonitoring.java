package io.binnacle.backend.raft.peer.log;

import io.binnacle.backend.raft.peer.transfer.SnapshotMeters;

/// Where the parts of a member report on the files that they read and write.
public record StorageMonitoring(FileProblems problems, SnapshotMeters snapshots) {}

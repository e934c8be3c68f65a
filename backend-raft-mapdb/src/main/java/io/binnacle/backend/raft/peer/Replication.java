package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.peer.membership.CatchUpProgress;
import io.binnacle.backend.raft.peer.ratis.ElectionPause;
import io.binnacle.backend.raft.peer.ratis.SnapshotChunkWriter;
import io.binnacle.backend.raft.peer.replication.RaftCallHandler;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.backend.raft.peer.status.ReplicationLag;
import io.binnacle.backend.raft.peer.transfer.ReceivedSnapshotFiles;
import io.binnacle.backend.raft.peer.transfer.SnapshotReceiver;
import java.io.IOException;

/// The parts with which a member receives the leader's entries and snapshots, and measures how far
/// it has come.
record Replication(
    RaftCallHandler calls,
    SnapshotReceiver snapshots,
    CatchUpProgress catchUp,
    ReplicationLag lag,
    LogProgress progress) {

  static Replication of(RaftCore core) throws IOException {
    RaftStatus status = core.status();
    AppliedIndex applied = core.applied();
    RaftCallHandler calls =
        new RaftCallHandler(
            core.server(),
            core.files().log(),
            status::flushIndex,
            core.files().metadata().lastIndex(),
            new ElectionPause(core.division())::update);
    ReceivedSnapshotFiles received = new ReceivedSnapshotFiles(core.groupDirectory());
    SnapshotReceiver snapshots =
        new SnapshotReceiver(
            new SnapshotChunkWriter(calls::installSnapshot, received), received, applied::get);
    CatchUpProgress catchUp = new CatchUpProgress(snapshots, core.machine(), applied);
    return new Replication(
        calls,
        snapshots,
        catchUp,
        new ReplicationLag(applied::get, status::commitIndex, System::nanoTime),
        new LogProgress(status, applied, () -> catchUp.snapshotProgress().isPresent()));
  }
}

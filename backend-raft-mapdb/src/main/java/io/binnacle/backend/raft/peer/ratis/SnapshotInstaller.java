package io.binnacle.backend.raft.peer.ratis;

import io.binnacle.backend.raft.peer.log.LogDirectory;
import io.binnacle.backend.raft.peer.transfer.ReceivedSnapshotFiles;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.LifeCycle;

/// Passes the chunks of a leader's snapshot to Ratis, so that the log and the voters fit the
/// snapshot afterward. Used by the [RatisGate], under Ratis' monitor.
///
/// Ratis assumes that the log ends before the snapshot, and that all of it is on the disk. It keeps
/// a longer log, whatever that contains. It also adopts the configuration in the last chunk even if
/// it does not install the snapshot.
final class SnapshotInstaller {
  private final RaftServer.Division division;
  private final LogDirectory logDirectory;

  SnapshotInstaller(RaftServer.Division division, LogDirectory logDirectory) {
    this.division = division;
    this.logDirectory = logDirectory;
  }

  InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
    RaftServer server = division.getRaftServer();
    RaftLog log = division.getRaftLog();
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    TermIndex last = TermIndex.valueOf(chunk.getTermIndex());
    if (log.getLastCommittedIndex() < last.getIndex()) {
      checkIdle();
      if (log.contains(last)) {
        commit(request, last);
      }
    }
    if (log.getLastCommittedIndex() >= last.getIndex()) {
      return server.installSnapshot(
          request.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
    }
    if (!chunk.getDone()) {
      return server.installSnapshot(request);
    }
    if (log.getTermIndex(last.getIndex()) != null) {
      // That entry is not the committed one, so neither it nor any later one can be committed.
      // Ratis purges the earlier ones, which it would otherwise send to others as a leader.
      IOUtils.getFromFuture(log.truncate(last.getIndex()), () -> "truncating the log");
    }
    ReceivedSnapshotFiles files =
        new ReceivedSnapshotFiles(division.getRaftStorage().getStorageDir().getRoot().toPath());
    if (request.hasLastRaftConfigurationLogEntryProto()) {
      files.addConfiguration(chunk.getRequestId(), request.getLastRaftConfigurationLogEntryProto());
    }
    InstallSnapshotReplyProto reply = server.installSnapshot(request);
    logDirectory.afterSnapshotInstallation();
    files.finishInstallation();
    return reply;
  }

  /// Ratis would drop the entries that wait for the disk, and cannot load two snapshots at once.
  private void checkIdle() throws IOException {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    if (last != null && division.getRaftLog().getFlushIndex() < last.getIndex()) {
      throw new IOException("this member is still writing log entries");
    }
    if (division.getStateMachine().getLifeCycleState() != LifeCycle.State.RUNNING) {
      throw new IOException("this member is still loading a snapshot");
    }
  }

  /// A log that has the snapshot's last entry also has all earlier ones, so it needs no snapshot.
  private void commit(InstallSnapshotRequestProto request, TermIndex last) throws IOException {
    division
        .getRaftServer()
        .appendEntries(
            RaftMessages.heartbeat(request.getServerRequest(), request.getLeaderTerm())
                .setPreviousLog(last.toProto())
                .setLeaderCommit(last.getIndex())
                .build());
    if (division.getRaftLog().getLastCommittedIndex() < last.getIndex()) {
      throw new IOException("this member cannot commit the snapshot's entries yet");
    }
  }
}

package io.binnacle.backend.raft.peer.ratis;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/// Finds the logs that Raft assumes cannot exist. Ratis would reject the leader's entries forever
/// if a committed entry differs, and would refill a log that has shrunk, although that may have let
/// the member vote for a leader without committed entries. Used by the [RatisGate], for calls from
/// the current leader.
final class LostLogCheck {
  /// A field of the leader's call that Ratis does not use, with the last entry that the follower
  /// has acknowledged in this term. It must never change.
  private static final int ACKNOWLEDGED_FIELD = 1000;

  private final RaftServer.Division division;

  LostLogCheck(RaftServer.Division division) {
    this.division = division;
  }

  /// Called by the leader.
  static AppendEntriesRequestProto withAcknowledged(AppendEntriesRequestProto request, long index) {
    UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder().addVarint(index).build();
    return request.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(ACKNOWLEDGED_FIELD, field).build())
        .build();
  }

  void check(AppendEntriesRequestProto request) throws LostLogException {
    RaftLog log = division.getRaftLog();
    long committed = log.getLastCommittedIndex();
    long last = Math.max(log.getNextIndex() - 1, committed);
    long acknowledged = acknowledged(request);
    if (last < acknowledged) {
      throw new LostLogException(
          "the log ends at entry %d, but this member has acknowledged entry %d"
              .formatted(last, acknowledged));
    }
    if (request.hasPreviousLog() && request.getPreviousLog().getIndex() <= committed) {
      compare(TermIndex.valueOf(request.getPreviousLog()));
    }
    for (LogEntryProto entry : request.getEntriesList()) {
      if (entry.getIndex() <= committed) {
        compare(TermIndex.valueOf(entry));
      }
    }
  }

  /// A new leader knows only how far this member had committed, which leaders pass on.
  private long acknowledged(AppendEntriesRequestProto request) {
    long index = RaftLog.INVALID_LOG_INDEX;
    for (long sent : request.getUnknownFields().getField(ACKNOWLEDGED_FIELD).getVarintList()) {
      index = Math.max(index, sent);
    }
    for (CommitInfoProto info : request.getCommitInfosList()) {
      if (info.getServer().getId().equals(division.getId().toByteString())) {
        index = Math.max(index, info.getCommitIndex());
      }
    }
    return index;
  }

  private void compare(TermIndex leaders) throws LostLogException {
    Optional<TermIndex> own = find(leaders.getIndex());
    if (own.isPresent() && !own.get().equals(leaders)) {
      throw new LostLogException(
          "the log has diverged: this member has committed entry %d in term %d, but the leader's is of term %d"
              .formatted(leaders.getIndex(), own.get().getTerm(), leaders.getTerm()));
    }
  }

  private Optional<TermIndex> find(long index) {
    return Optional.ofNullable(division.getRaftLog().getTermIndex(index))
        .or(
            () ->
                Optional.ofNullable(division.getStateMachine().getLatestSnapshot())
                    .map(SnapshotInfo::getTermIndex)
                    .filter(snapshot -> snapshot.getIndex() == index));
  }
}

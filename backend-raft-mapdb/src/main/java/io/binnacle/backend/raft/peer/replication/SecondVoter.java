package io.binnacle.backend.raft.peer.replication;

import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/// Votes in place of Ratis while this member becomes, or ceases to be, the second of two voters.
///
/// The first voter may need this member's vote, while Ratis withholds it until a leader has
/// completed the change. There would never be a leader again.
///
/// The vote is safe without a comparison of the logs. The first voter began the change as the
/// leader and is part of every quorum, so it has every committed entry. And no other member can be
/// elected in its term once this member has stored that term.
final class SecondVoter {
  private final RaftServer.Division division;
  private final RaftStatus status;

  SecondVoter(RaftServer.Division division) {
    this.division = division;
    this.status = new RaftStatus(division);
  }

  /// Returns the answer to a request; empty if it is for Ratis to answer.
  Optional<RequestVoteReplyProto> vote(RequestVoteRequestProto request) throws IOException {
    RaftRpcRequestProto head = request.getServerRequest();
    if (takesPartInElections() || !isOnlyOtherVoter(head.getRequestorId().toStringUtf8())) {
      return Optional.empty();
    }
    boolean isGranted =
        request.getCandidateLastEntry().getIndex() >= status.commitIndex()
            && (request.getPreVote() || enterTerm(request));
    return Optional.of(
        RequestVoteReplyProto.newBuilder()
            .setServerReply(
                RaftRpcReplyProto.newBuilder()
                    .setRequestorId(head.getRequestorId())
                    .setReplyId(head.getReplyId())
                    .setRaftGroupId(head.getRaftGroupId())
                    .setCallId(head.getCallId())
                    .setSuccess(isGranted))
            .setTerm(status.term())
            .build());
  }

  private boolean takesPartInElections() {
    return status.isVoter(status.self())
        && !division.getInfo().isListener()
        && division.getInfo().getLifeCycleState() != LifeCycle.State.STARTING;
  }

  private boolean isOnlyOtherVoter(String candidate) {
    return status.voterGroups().stream()
        .flatMap(List::stream)
        .filter(voter -> !voter.equals(status.self()))
        .distinct()
        .toList()
        .equals(List.of(candidate));
  }

  /// Makes Ratis store the candidate's term, by a heartbeat in the candidate's name.
  ///
  /// @return false if the term is not new
  private boolean enterTerm(RequestVoteRequestProto request) throws IOException {
    if (request.getCandidateTerm() <= status.term()) {
      return false;
    }
    AppendEntriesRequestProto heartbeat =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(request.getServerRequest())
            .setLeaderTerm(request.getCandidateTerm())
            .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
            .setInitializing(true)
            .build();
    return division.getRaftServer().appendEntries(heartbeat).getResult() == AppendResult.SUCCESS;
  }
}

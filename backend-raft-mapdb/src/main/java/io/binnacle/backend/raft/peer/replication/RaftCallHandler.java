package io.binnacle.backend.raft.peer.replication;

import io.binnacle.backend.raft.channel.CallHandler.Answer;
import io.binnacle.backend.raft.peer.log.LastIndexFile;
import io.binnacle.backend.raft.peer.log.LogDirectory;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/// Answers the calls of other members' Ratis servers. Everything that an answer confirms is forced
/// to the disk before the answer is sent. Thread-safe.
///
/// @param flushIndex returns the index of the last log entry on this member's disk
/// @param afterLeaderMessage called after each message that may have changed the configuration
public record RaftCallHandler(
    RaftServer server,
    LogDirectory logDirectory,
    LongSupplier flushIndex,
    LastIndexFile lastIndex,
    Runnable afterLeaderMessage) {

  public void vote(byte[] body, Answer answer) throws IOException {
    RequestVoteRequestProto request = RequestVoteRequestProto.parseFrom(body);
    RaftServer.Division division = division(request.getServerRequest());
    // With an empty log, Ratis compares the candidate with the newest snapshot, which may be under
    // repair.
    if (division.getRaftLog().getLastEntryTermIndex() == null
        && request.getCandidateLastEntry().getIndex()
            < division.getRaftLog().getLastCommittedIndex()) {
      answer.fail("the candidate lacks committed entries");
      return;
    }
    Optional<RequestVoteReplyProto> ownReply = new SecondVoter(division).vote(request);
    if (ownReply.isPresent()) {
      logDirectory.forceTerm(ownReply.get().getTerm());
      send(ownReply.get(), answer);
      return;
    }
    RequestVoteReplyProto reply = server.requestVote(request);
    boolean voteGranted = reply.getServerReply().getSuccess() && !request.getPreVote();
    String candidate = request.getServerRequest().getRequestorId().toStringUtf8();
    logDirectory.forceVote(reply.getTerm(), voteGranted ? candidate : LogDirectory.NO_VOTE);
    send(reply, answer);
  }

  // The result of an append, including a failure, is sent as the answer.
  @SuppressWarnings("FutureReturnValueIgnored")
  public void append(byte[] body, Answer answer) throws IOException {
    AppendEntriesRequestProto request = AppendEntriesRequestProto.parseFrom(body);
    new FollowerLog(division(request.getServerRequest()))
        .append(request)
        .whenComplete(
            (reply, failure) -> {
              if (failure != null) {
                answer.fail(failure);
              } else {
                answerAppend(reply, answer);
              }
            });
    afterLeaderMessage.run();
  }

  private void answerAppend(AppendEntriesReplyProto reply, Answer answer) {
    if (!isOnDisk(reply)) {
      answer.fail("entries that were sent before are not on disk yet");
      return;
    }
    try {
      logDirectory.forceTerm(reply.getTerm());
    } catch (IOException e) {
      answer.fail(e);
      return;
    }
    if (reply.getResult() == AppendResult.SUCCESS && !reply.getIsHearbeat()) {
      lastIndex.setAcknowledged(reply.getTerm(), reply.getMatchIndex());
    }
    send(reply, answer);
  }

  /// Returns whether all entries that the reply acknowledges are on the disk. When entries are sent
  /// again, Ratis acknowledges them at once, even if they are not on the disk yet.
  private boolean isOnDisk(AppendEntriesReplyProto reply) {
    return reply.getResult() != AppendResult.SUCCESS
        || reply.getIsHearbeat() // Ratis spells it like this.
        || flushIndex.getAsLong() >= reply.getMatchIndex();
  }

  public void startElection(byte[] body, Answer answer) throws IOException {
    send(server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(body)), answer);
  }

  public void installSnapshot(InstallSnapshotRequestProto request, Answer answer)
      throws IOException {
    InstallSnapshotReplyProto reply = server.installSnapshot(request);
    afterLeaderMessage.run();
    logDirectory.forceTerm(reply.getTerm());
    send(reply, answer);
  }

  private RaftServer.Division division(RaftRpcRequestProto request) throws IOException {
    return server.getDivision(RaftGroupId.valueOf(request.getRaftGroupId().getId()));
  }

  private static void send(MessageLite reply, Answer answer) {
    answer.send(reply.toByteArray());
  }
}

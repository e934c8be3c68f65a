package io.binnacle.backend.raft.peer.ratis;

import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.JavaUtils;

/// Makes this member a follower. Ratis has no call for that, so this class sends it heartbeats in a
/// leader's name. Each returns when the threads of the former role have ended. Used under the lock
/// of the [RatisGate], but never under Ratis' monitor, which those threads may need.
final class FollowerTransition {
  private final RaftServer.Division division;
  private final DivisionInfo info;
  private final RaftStatus status;

  FollowerTransition(RaftServer.Division division) {
    this.division = division;
    this.info = division.getInfo();
    this.status = new RaftStatus(division);
  }

  /// Returns whether a leader's call in this term changes neither the role nor the term.
  boolean isFollowerIn(long term) {
    return status.term() == term && (info.isFollower() || (info.isListener() && !isPromoted()));
  }

  private boolean isPromoted() {
    return status.voterGroups().size() == 1 && status.isVoter(status.self());
  }

  /// Stores a term and its leader.
  ///
  /// @return false if Ratis knows a later term, or another leader of this one
  boolean follow(RaftRpcRequestProto leader, long term) throws IOException {
    while (true) {
      Optional<CompletableFuture<AppendEntriesReplyProto>> reply = tryEnter(leader, term);
      if (reply.isPresent()) {
        return await(reply.get()).getResult() != AppendResult.NOT_LEADER;
      }
      endElection();
    }
  }

  /// Under the monitor, no election can start and save its term over this one.
  ///
  /// @return empty if an election of an earlier term must end first
  private Optional<CompletableFuture<AppendEntriesReplyProto>> tryEnter(
      RaftRpcRequestProto leader, long term) throws IOException {
    synchronized (division) {
      return term > status.term() && info.isCandidate()
          ? Optional.empty()
          : Optional.of(sendHeartbeat(leader, term));
    }
  }

  /// Ends this member's own election, if there is one, and keeps the term.
  ///
  /// Ratis' election thread saves the term and the vote without the monitor. If another thread
  /// saved a later term meanwhile, the earlier one could end up on the disk. And after a vote,
  /// Ratis lets the member become a candidate again while that thread still runs, which could then
  /// make it the leader with the votes of an earlier term. After a heartbeat, it does not.
  void endElection() throws IOException {
    while (info.isCandidate()) {
      RaftPeerId leader =
          Objects.requireNonNullElse(info.getLeaderId(), RaftPeerId.valueOf(RaftStatus.NOBODY));
      RaftRpcRequestProto sender =
          RaftMessages.head(leader, division.getId(), division.getMemberId().getGroupId());
      await(sendHeartbeat(sender, status.term()));
    }
  }

  /// Changes the role and the term at once; the reply follows when the former role has ended.
  ///
  /// The heartbeat follows an entry that no log has. If it fitted the log, Ratis would wait for the
  /// threads of the former role before it returned.
  private CompletableFuture<AppendEntriesReplyProto> sendHeartbeat(
      RaftRpcRequestProto leader, long term) throws IOException {
    TermIndexProto.Builder missing =
        TermIndexProto.newBuilder().setTerm(term).setIndex(Long.MAX_VALUE);
    return division
        .getRaftServer()
        .appendEntriesAsync(RaftMessages.heartbeat(leader, term).setPreviousLog(missing).build());
  }

  private static AppendEntriesReplyProto await(CompletableFuture<AppendEntriesReplyProto> reply)
      throws IOException {
    try {
      return reply.join();
    } catch (CompletionException e) {
      throw IOUtils.asIOException(JavaUtils.unwrapCompletionException(e));
    }
  }

  /// Must be called before a configuration reaches Ratis. If that promotes a learner, Ratis holds
  /// its monitor while it waits for the learner's timer thread, which may be waiting for the
  /// monitor. A learner starts no elections, so that thread can end beforehand.
  void beforeConfiguration() throws InterruptedIOException {
    if (info.isListener()) {
      RatisThreads.stopElectionTimer(division);
    }
  }
}

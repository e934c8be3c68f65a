package io.binnacle.backend.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.TestMembers;
import io.binnacle.backend.raft.channel.CallHandler;
import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.log.LastIndexFile;
import io.binnacle.backend.raft.peer.log.LogDirectory;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.ElectionPause;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.replication.RaftCallHandler;
import io.binnacle.backend.raft.peer.replication.RatisTransportType;
import io.binnacle.backend.raft.peer.replication.WaitingFollowers;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The leader `a` falls silent while `b` becomes a voter. The test speaks for `a`.
class JoiningMemberTest {
  private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);
  private static final ByteString LEADER = ByteString.copyFromUtf8("a");

  @TempDir private Path directory = Path.of("unset");

  @Test
  void aJoiningMemberOutlastsTheSilenceAndVotes() throws Exception {
    try (Joiner b = new Joiner(MemberIdentity.Origin.VOTER)) {
      b.appendConfiguration(0, "a");
      b.awaitElectionTimeout();
      assertThat(b.status.leader()).as("makes it ask whether it was removed").isEmpty();
      assertThat(b.votesForLeader()).isTrue();

      b.appendConfiguration(1, "a", "b");
      b.awaitVoteRequests(1);
    }
  }

  @Test
  void aLearnerThatRestartsDuringItsPromotionOutlastsTheSilence() throws Exception {
    try (Joiner b = new Joiner(MemberIdentity.Origin.LEARNER)) {
      b.appendConfiguration(0, "a");
    }
    try (Joiner b = new Joiner(MemberIdentity.Origin.LEARNER)) {
      b.appendConfiguration(1, "a");
      b.awaitElectionTimeout();
      assertThat(b.votesForLeader()).isTrue();

      b.appendConfiguration(2, "a", "b");
      b.awaitVoteRequests(1);
    }
  }

  /// A new leader may lack the entry that added the member, and then adds it again.
  @Test
  void aMemberThatTheLeaderDoesNotKnowAsAVoterKeepsRunning() throws Exception {
    try (Joiner b = new Joiner(MemberIdentity.Origin.VOTER)) {
      b.appendConfiguration(0, "a", "b");
      b.awaitVoteRequests(2);
    }
  }

  /// Answers each request for a vote like a leader whose configuration lacks the candidate.
  private static final class RefusingLeader implements PeerConnections {
    private final AtomicInteger requests = new AtomicInteger();

    @Override
    public CompletableFuture<byte[]> call(
        String member, ConnectionType type, byte kind, byte[] body) {
      requests.incrementAndGet();
      return CompletableFuture.completedFuture(
          RequestVoteReplyProto.newBuilder()
              .setServerReply(RaftRpcReplyProto.newBuilder().setReplyId(LEADER))
              .setShouldShutdown(true)
              .build()
              .toByteArray());
    }

    @Override
    public void close() {}
  }

  private record Answered(CompletableFuture<byte[]> body) implements CallHandler.Answer {
    @Override
    public void send(byte[] answer) {
      body.complete(answer);
    }

    @Override
    public void fail(String reason) {
      body.completeExceptionally(new IOException(reason));
    }
  }

  private final class Joiner implements AutoCloseable {
    private final RefusingLeader leader = new RefusingLeader();
    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftStatus status;
    private final RaftCallHandler calls;

    Joiner(MemberIdentity.Origin origin) throws Exception {
      MemberIdentity identity = new MemberIdentity(new UUID(1, 2), "b", origin);
      LogDirectory log = new LogDirectory(_ -> {}, (_, _) -> {});
      RatisStateMachine machine =
          new RatisStateMachine(LogLimits.DEFAULT, log, TestMembers.logOnly(), (_, _) -> {});
      server =
          RatisServerFactory.create(
              directory,
              identity,
              true,
              TestMembers.settings(LogLimits.DEFAULT, ELECTION_TIMEOUT),
              machine,
              RatisTransportType.parameters(
                  leader, new WaitingFollowers(), machine.transfers(), log, TestMembers.logOnly()));
      division = server.getDivision(identity.groupId());
      status = new RaftStatus(division);
      calls =
          new RaftCallHandler(
              server,
              log,
              status::flushIndex,
              new LastIndexFile(directory),
              new ElectionPause(division)::update);
      server.start();
    }

    void appendConfiguration(long index, String... voters) throws Exception {
      RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
      for (String voter : voters) {
        configuration.addPeers(
            RaftPeerProto.newBuilder()
                .setId(ByteString.copyFromUtf8(voter))
                .setStartupRole(RaftPeerRole.FOLLOWER));
      }
      AppendEntriesRequestProto.Builder request =
          AppendEntriesRequestProto.newBuilder()
              .setServerRequest(fromLeader())
              .setLeaderTerm(Math.max(1, status.term()))
              .setLeaderCommit(-1)
              .addEntries(
                  LogEntryProto.newBuilder()
                      .setTerm(1)
                      .setIndex(index)
                      .setConfigurationEntry(configuration));
      if (index > 0) {
        request.setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(index - 1));
      }
      CompletableFuture<byte[]> answer = new CompletableFuture<>();
      calls.append(request.build().toByteArray(), new Answered(answer));
      assertThat(AppendEntriesReplyProto.parseFrom(answer.get(60, TimeUnit.SECONDS)).getResult())
          .isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
    }

    boolean votesForLeader() throws Exception {
      RequestVoteRequestProto request =
          RequestVoteRequestProto.newBuilder()
              .setServerRequest(fromLeader())
              .setCandidateTerm(2)
              .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(1).setIndex(10))
              .build();
      CompletableFuture<byte[]> answer = new CompletableFuture<>();
      calls.vote(request.toByteArray(), new Answered(answer));
      return RequestVoteReplyProto.parseFrom(answer.get(60, TimeUnit.SECONDS))
          .getServerReply()
          .getSuccess();
    }

    /// Waits until the member has been a candidate for long enough to have held an election.
    void awaitElectionTimeout() throws InterruptedException {
      awaitWhileRunning(
          () ->
              division.getInfo().isCandidate()
                  && division.getInfo().getRoleInfoProto().getRoleElapsedTimeMs() > 200);
    }

    void awaitVoteRequests(int count) throws InterruptedException {
      awaitWhileRunning(() -> leader.requests.get() >= count);
    }

    private void awaitWhileRunning(BooleanSupplier condition) throws InterruptedException {
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
      while (status.isRunning() && !condition.getAsBoolean()) {
        assertThat(deadline - System.nanoTime()).as("time left to wait").isPositive();
        Thread.sleep(10);
      }
      assertThat(status.isRunning()).as("the member still runs").isTrue();
    }

    private RaftRpcRequestProto fromLeader() {
      return RaftRpcRequestProto.newBuilder()
          .setRequestorId(LEADER)
          .setReplyId(division.getId().toByteString())
          .setRaftGroupId(
              RaftGroupIdProto.newBuilder()
                  .setId(division.getMemberId().getGroupId().toByteString()))
          .build();
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }
}

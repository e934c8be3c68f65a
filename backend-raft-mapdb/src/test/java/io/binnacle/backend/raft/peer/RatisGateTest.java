package io.binnacle.backend.raft.peer;

import static io.binnacle.backend.raft.peer.ScriptedMember.at;
import static io.binnacle.backend.raft.peer.ScriptedMember.entry;
import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.channel.ConnectionType;
import io.binnacle.backend.raft.channel.NoPeerConnections;
import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.ratis.LostLogException;
import io.binnacle.backend.raft.peer.transfer.ReceivedSnapshotFiles;
import io.binnacle.backend.raft.snapshot.SnapshotFile;
import io.binnacle.backend.raft.snapshot.SnapshotStore;
import io.binnacle.backend.raft.value.OpenValueFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Orders of calls in which Ratis by itself breaks Raft's rules.
@Execution(ExecutionMode.CONCURRENT)
class RatisGateTest {
  private static final Duration NO_ELECTION = Duration.ofMinutes(10);

  @TempDir private Path directory = Path.of("unset");

  @Test
  void aVoteCannotSlipBetweenTheCheckOfTheTermAndTheAppend() throws Exception {
    HangingConnections others = new HangingConnections();
    try (ScriptedMember b =
        new ScriptedMember(directory, MemberIdentity.Origin.VOTER, Duration.ofSeconds(1), others)) {
      b.append(b.entries("a", 1, entry(1, 0, "abc")));
      others.called.await();
      // Ratis makes b a follower, and waits for b's election to time out before it appends.
      Background<AppendEntriesReplyProto> append =
          Background.start(
              () -> b.append(b.entries("a", 1, entry(1, 1, "abc")).setPreviousLog(at(1, 0))));
      eventually(() -> append.task().isDone() || !b.division().getInfo().isCandidate());

      assertThat(b.votesFor("c", 2, at(1, 0))).as("the vote for a log without entry 1").isFalse();
      append.get();
      assertThat(b.status().lastLogIndex()).isEqualTo(1);
    }
  }

  @Test
  void anAcknowledgmentHoldsOnlyInItsTerm() throws Exception {
    try (ScriptedMember b = follower()) {
      CompletableFuture<Boolean> disk = b.stallDisk();
      Background<AppendEntriesReplyProto> append =
          Background.start(() -> b.append(b.entries("a", 1, entry(1, 0, "abc"))));
      eventually(() -> b.status().lastLogIndex() == 0);

      assertThat(b.votesFor("c", 2, at(1, 5))).isTrue();
      disk.complete(true);

      assertThat(append.get().getResult()).isEqualTo(AppendResult.NOT_LEADER);
    }
  }

  @Test
  void theFirstEntryOfALogIsNotTakenForSynced() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    try (ScriptedMember b = follower();
        RatisLogHook creating =
            new RatisLogHook(
                place ->
                    place.startsWith(b.division().getMemberId().toString())
                        && place.contains("created new log segment"),
                resume::join)) {
      CompletableFuture<Boolean> disk = b.stallDisk();
      Background<AppendEntriesReplyProto> first =
          Background.start(() -> b.append(b.entries("a", 1, entry(1, 0, "abc"))));
      eventually(creating::isReached);
      // With another entry in its queue, Ratis puts off the sync.
      Background<AppendEntriesReplyProto> second =
          Background.start(
              () -> b.append(b.entries("a", 1, entry(1, 1, "abc")).setPreviousLog(at(1, 0))));
      eventually(() -> b.status().lastLogIndex() == 1);

      resume.complete(true);

      assertThatThrownBy(first::get).hasStackTraceContaining("not on disk yet");
      disk.complete(true);
      assertThat(second.get().getMatchIndex()).isEqualTo(1);
    }
  }

  @Test
  void entriesThatOverwriteOthersAreNotTakenForSynced() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc"), entry(1, 1, "abc")));
      CompletableFuture<Boolean> disk = b.stallDisk();
      Background.start(
          () -> b.append(b.entries("c", 2, entry(2, 2, "abc")).setPreviousLog(at(1, 1))));
      eventually(() -> b.status().lastLogIndex() == 2);
      Callable<AppendEntriesReplyProto> overwrite =
          () -> b.append(b.entries("a", 3, entry(3, 1, "abc")).setPreviousLog(at(1, 0)));
      Background.start(overwrite).awaitEndOr("awaitTruncation|Reply.await");
      assertThat(b.status().lastLogIndex()).isEqualTo(1);

      Background<AppendEntriesReplyProto> repeated = Background.start(overwrite);
      repeated.awaitEndOr("exclusively");

      assertThat(repeated.task().isDone()).as("answered while the disk stalls").isFalse();
      disk.complete(true);
      assertThat(repeated.get().getResult()).isEqualTo(AppendResult.SUCCESS);
    }
  }

  @Test
  void anElectionDoesNotSaveItsTermOverALaterOne() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    try (ScriptedMember b =
            new ScriptedMember(
                directory,
                MemberIdentity.Origin.VOTER,
                Duration.ofMillis(300),
                new GrantingPreVotes());
        RatisLogHook saving =
            new RatisLogHook(
                place ->
                    place.startsWith(b.division().getMemberId() + "-LeaderElection")
                        && place.contains("FileUtils"),
                resume::join)) {
      b.append(b.entries("a", 1, entry(1, 0, "abc")));
      eventually(saving::isReached);

      Background<Boolean> vote = Background.start(() -> b.votesFor("c", 100, at(1, 0)));
      vote.awaitEndOr("CompletableFuture.join");
      resume.complete(true);

      assertThat(vote.get()).isTrue();
      assertThat(termFile(b)).content().containsPattern("(?m)^term=1\\d\\d$");
    }
  }

  @Test
  void noElectionStartsWhileALeadersLaterTermIsOnItsWayToRatis() throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    try (ScriptedMember b =
            new ScriptedMember(
                directory,
                MemberIdentity.Origin.VOTER,
                Duration.ofSeconds(2),
                new GrantingPreVotes());
        RatisLogHook saving =
            new RatisLogHook(
                place ->
                    place.startsWith(b.division().getMemberId() + "-LeaderElection")
                        && place.contains("FileUtils"),
                resume::join)) {
      b.append(b.entries("a", 1, entry(1, 0, "abc")));
      Runnable stall =
          () -> eventually("an election is due", () -> saving.isReached() || isTimerBlocked(b));
      Background<AppendEntriesReplyProto> append =
          Background.start(
              () -> {
                Thread gate = Thread.currentThread();
                try (RatisLogHook _ =
                    new RatisLogHook(
                        place -> Thread.currentThread() == gate && place.contains("RaftServer"),
                        stall)) {
                  return b.append(b.entries("c", 100).setPreviousLog(at(1, 0)));
                }
              });
      append.awaitEndOr("CompletableFuture.join");
      resume.complete(true);

      assertThat(append.get().getResult()).isEqualTo(AppendResult.SUCCESS);
      assertThat(termFile(b)).content().containsPattern("(?m)^term=1\\d\\d$");
    }
  }

  private static Path termFile(ScriptedMember b) {
    return b.division()
        .getRaftStorage()
        .getStorageDir()
        .getCurrentDir()
        .toPath()
        .resolve("raft-meta");
  }

  @Test
  void aLearnerIsPromotedWhileItsTimerWaitsForTheMonitor() throws Exception {
    try (ScriptedMember b =
            new ScriptedMember(
                directory,
                MemberIdentity.Origin.LEARNER,
                Duration.ofMillis(300),
                new NoPeerConnections());
        RatisLogHook promoting =
            new RatisLogHook(
                place -> place.contains("set configuration") && Thread.holdsLock(b.division()),
                () -> eventually("the timer is blocked or gone", () -> !isTimerAsleep(b)))) {
      Background<AppendEntriesReplyProto> append =
          Background.start(() -> b.append(b.entries("a", 1, entry(1, 0, "ab"))));

      assertThat(append.get().getResult()).isEqualTo(AppendResult.SUCCESS);
      assertThat(promoting.isReached()).isTrue();
      assertThat(b.division().getInfo().isListener()).isFalse();
    }
  }

  private static boolean isTimerAsleep(ScriptedMember b) {
    return timerStates(b).anyMatch(state -> state != Thread.State.BLOCKED);
  }

  private static boolean isTimerBlocked(ScriptedMember b) {
    return timerStates(b).anyMatch(state -> state == Thread.State.BLOCKED);
  }

  private static Stream<Thread.State> timerStates(ScriptedMember b) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> b.division().getThreadGroup().equals(thread.getThreadGroup()))
        .filter(thread -> thread.getName().endsWith("FollowerState"))
        .map(Thread::getState);
  }

  @Test
  void entriesThatAreSentAgainKeepLaterVoters() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc"), entry(1, 1, "abc"), entry(1, 2, "abcd")));

      AppendEntriesReplyProto reply =
          b.append(b.entries("a", 1, entry(1, 1, "abc")).setPreviousLog(at(1, 0)));

      assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
      assertThat(reply.getMatchIndex()).isEqualTo(1);
      assertThat(reply.getIsHearbeat()).isFalse();
      assertThat(b.voters()).isEqualTo("abcd");
    }
  }

  @Test
  void entriesThatOverwriteOthersKeepTheirVoters() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc"), entry(1, 1, "ab")));

      b.append(b.entries("c", 2, entry(1, 0, "abc"), entry(2, 1, "abcd")));

      assertThat(b.voters()).isEqualTo("abcd");
    }
  }

  @Test
  void onlyEntriesThatWereComparedWithTheLeadersAreCommitted() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc"), entry(1, 1, "abc")));

      b.append(b.entries("c", 2).setLeaderCommit(1));
      assertThat(b.status().commitIndex()).as("after a heartbeat").isNegative();

      b.append(b.entries("c", 2, entry(1, 0, "abc")).setLeaderCommit(1));

      assertThat(b.status().commitIndex()).isZero();
    }
  }

  @Test
  void theSnapshotOfADeposedLeaderChangesNoVoters() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("c", 2, entry(1, 0, "abc"), entry(2, 1, "abcd")));

      assertThat(b.install("a", 1, snapshot(1, 5), "ab"))
          .isEqualTo(InstallSnapshotResult.NOT_LEADER);
      assertThat(b.voters()).isEqualTo("abcd");
    }
  }

  @Test
  void aSnapshotOfEntriesInTheLogIsNotInstalled() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc"), entry(1, 1, "abc"), entry(1, 2, "abcd")));

      assertThat(b.install("a", 1, snapshot(1, 1), "abc"))
          .isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
      assertThat(b.status().commitIndex()).isEqualTo(1);
      assertThat(b.voters()).isEqualTo("abcd");
    }
  }

  @Test
  void aSnapshotReplacesALongerLogWithUncommittedEntries() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(
          b.entries(
              "a", 1, entry(1, 0, "abc"), entry(1, 1, "ab"), entry(1, 2, "ab"), entry(1, 3, "ab")));

      assertThat(b.install("c", 2, snapshot(2, 2), "abcd"))
          .isEqualTo(InstallSnapshotResult.SUCCESS);

      assertThat(b.voters()).isEqualTo("abcd");
      assertThat(b.division().getRaftLog().getLastEntryTermIndex()).isNull();
      assertThat(
              b.append(b.entries("c", 2, entry(2, 3, "abcd")).setPreviousLog(at(2, 2))).getResult())
          .isEqualTo(AppendResult.SUCCESS);
    }
  }

  @Test
  void aSnapshotKeepsItsVotersThroughACrashRightAfterItsInstallation() throws Exception {
    Path crashed = directory.resolve("crashed");
    try (ScriptedMember b = follower();
        RatisLogHook _ =
            new RatisLogHook(
                place -> place.contains("set new configuration") && Thread.holdsLock(b.division()),
                () ->
                    copy(
                        b.division().getRaftStorage().getStorageDir().getStateMachineDir().toPath(),
                        crashed.resolve("sm")))) {
      b.install("a", 1, snapshot(1, 5), "abcd");
    }
    Path log = Files.createDirectory(crashed.resolve("current"));

    new ReceivedSnapshotFiles(crashed).recover();

    assertThat(LogEntryProto.parseFrom(Files.readAllBytes(log.resolve("raft-meta.conf"))))
        .isEqualTo(entry(0, 5, "abcd"));
  }

  @Test
  void aSnapshotsVotersAreSyncedBeforeTheirCopyIsDeleted() throws Exception {
    Path synced = directory.resolve("synced");
    try (ScriptedMember b = follower()) {
      Path group = b.division().getRaftStorage().getStorageDir().getRoot().toPath();
      b.afterDirectorySync =
          () -> {
            if (Files.exists(group.resolve("sm/raft-meta.conf"))) {
              copy(group.resolve("current"), synced);
            }
          };
      b.install("a", 1, snapshot(1, 5), "abcd");
    }
    assertThat(LogEntryProto.parseFrom(Files.readAllBytes(synced.resolve("raft-meta.conf"))))
        .isEqualTo(entry(0, 5, "abcd"));
  }

  private static void copy(Path from, Path to) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(from, "*.conf")) {
      Files.createDirectories(to);
      for (Path file : files) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aMemberThatHasCommittedAnotherEntryThanTheLeaderStopsVoting() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc"), entry(1, 1, "abc")).setLeaderCommit(1));

      assertThatThrownBy(() -> b.append(b.entries("c", 2).setPreviousLog(at(2, 1))))
          .isInstanceOf(LostLogException.class)
          .hasMessage(
              "the log has diverged: this member has committed entry 1 in term 1, but the leader's"
                  + " is of term 2");
      assertThatThrownBy(() -> b.votesFor("a", 3, at(2, 5))).isInstanceOf(LostLogException.class);
    }
  }

  @Test
  void aLogThatLacksEntriesWhichTheMemberHadCommittedIsNotRefilled() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc")));
      CommitInfoProto.Builder known =
          CommitInfoProto.newBuilder()
              .setServer(b.division().getPeer().getRaftPeerProto())
              .setCommitIndex(1);

      assertThatThrownBy(
              () ->
                  b.append(
                      b.entries("c", 2, entry(1, 1, "abc"))
                          .setPreviousLog(at(1, 0))
                          .addCommitInfos(known)))
          .isInstanceOf(LostLogException.class)
          .hasMessage("the log ends at entry 0, but this member has acknowledged entry 1");
    }
  }

  @Test
  void aLogThatLacksEntriesWhichTheMemberHasAcknowledgedIsNotRefilled() throws Exception {
    try (ScriptedMember b = follower()) {
      b.append(b.entries("a", 1, entry(1, 0, "abc")));
      // As a leader sends it: the field 1000 with the index 7.
      byte[] acknowledged = HexFormat.of().parseHex("c03e07");

      assertThatThrownBy(() -> b.append(b.entries("a", 1).mergeFrom(acknowledged)))
          .hasMessage("the log ends at entry 0, but this member has acknowledged entry 7");
    }
  }

  private ScriptedMember follower() throws IOException {
    return new ScriptedMember(
        directory, MemberIdentity.Origin.VOTER, NO_ELECTION, new NoPeerConnections());
  }

  private SnapshotFile snapshot(long term, long index) throws IOException {
    return new SnapshotStore(directory.resolve("leader"), new OpenValueFiles((_, _) -> {}))
        .write(term, index, StoreStateMachine.emptyState());
  }

  private record Background<T>(FutureTask<T> task, Thread thread) {
    static <T> Background<T> start(Callable<T> call) {
      FutureTask<T> task = new FutureTask<>(call);
      return new Background<>(task, Thread.ofPlatform().daemon().start(task));
    }

    T get() throws Exception {
      return task.get(60, TimeUnit.SECONDS);
    }

    /// Waits until the call has returned, or waits in a method.
    ///
    /// @param method a regular expression
    void awaitEndOr(String method) throws Exception {
      Set<Thread.State> waiting = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);
      eventually(
          () ->
              task.isDone()
                  || (waiting.contains(thread.getState())
                      && Pattern.compile(method)
                          .matcher(Arrays.toString(thread.getStackTrace()))
                          .find()));
    }
  }

  /// Grants pre-votes, and answers nothing else.
  private static final class GrantingPreVotes implements PeerConnections {
    @Override
    public CompletableFuture<byte[]> call(
        String member, ConnectionType type, byte kind, byte[] body) {
      try {
        RaftRpcReplyProto.Builder granted =
            RaftRpcReplyProto.newBuilder()
                .setReplyId(ByteString.copyFromUtf8(member))
                .setSuccess(true);
        return RequestVoteRequestProto.parseFrom(body).getPreVote()
            ? CompletableFuture.completedFuture(
                RequestVoteReplyProto.newBuilder().setServerReply(granted).build().toByteArray())
            : new CompletableFuture<>();
      } catch (IOException e) {
        return CompletableFuture.failedFuture(e);
      }
    }

    @Override
    public void close() {}
  }

  /// Never finishes opening a connection.
  private static final class HangingConnections implements PeerConnections {
    private final CountDownLatch called = new CountDownLatch(1);

    @Override
    public CompletableFuture<byte[]> call(
        String member, ConnectionType type, byte kind, byte[] body) {
      called.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException electionEnded) {
        Thread.currentThread().interrupt();
      }
      return CompletableFuture.failedFuture(new ConnectException("unreachable"));
    }

    @Override
    public void close() {}
  }
}

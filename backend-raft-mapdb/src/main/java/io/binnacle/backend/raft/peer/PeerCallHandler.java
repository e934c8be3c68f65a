package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.channel.CallHandler;
import io.binnacle.backend.raft.channel.CallHandler.Answer;
import io.binnacle.backend.raft.codec.LogEntryCodec;
import io.binnacle.backend.raft.peer.apply.JoinSpaceEstimator;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.health.MemberReport;
import io.binnacle.backend.raft.peer.health.ReceivedReports;
import io.binnacle.backend.raft.peer.lease.LeaseCall;
import io.binnacle.backend.raft.peer.lease.LeaseManager;
import io.binnacle.backend.raft.peer.membership.MemberChange;
import io.binnacle.backend.raft.peer.membership.MemberChangeResponse;
import io.binnacle.backend.raft.peer.membership.MemberListCodec;
import io.binnacle.backend.raft.peer.membership.MemberReleases;
import io.binnacle.backend.raft.peer.membership.MembershipClient;
import io.binnacle.backend.raft.peer.membership.MembershipCoordinator;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.ratis.LostLogException;
import io.binnacle.backend.raft.peer.ratis.ReadIndex;
import io.binnacle.backend.raft.peer.ratis.WaitingFollowers;
import io.binnacle.backend.raft.peer.repair.LostLogMarker;
import io.binnacle.backend.raft.peer.replication.RaftCallHandler;
import io.binnacle.backend.raft.peer.transfer.SnapshotReceiver;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Answers the calls of other members, by passing each call to the responsible part of this member.
/// Thread-safe.
final class PeerCallHandler implements CallHandler {
  private static final Map<Byte, CallKind> KINDS =
      Stream.of(CallKind.values()).collect(Collectors.toMap(CallKind::code, kind -> kind));

  private final RaftCallHandler raft;
  private final SnapshotReceiver snapshots;
  private final ProposalBatcher batcher;
  private final WaitingFollowers waitingFollowers;
  private final ReadIndex readIndex;
  private final LeaseManager leases;
  private final MembershipCoordinator coordinator;
  private final MembershipClient membership;
  private final CorruptionChecker corruption;
  private final MemberReleases releases;
  private final ReceivedReports reports;
  private final JoinSpaceEstimator spaceToJoin;
  private final LostLogMarker lostLog;
  private final MemberFailure failure;

  /// @param raft answers Ratis' own calls
  /// @param snapshots receives the leader's snapshots
  /// @param batcher proposes the operations that followers forward
  /// @param coordinator lists the members
  /// @param membership changes the members, here or on the leader
  PeerCallHandler(
      RaftCallHandler raft,
      SnapshotReceiver snapshots,
      ProposalBatcher batcher,
      WaitingFollowers waitingFollowers,
      ReadIndex readIndex,
      LeaseManager leases,
      MembershipCoordinator coordinator,
      MembershipClient membership,
      CorruptionChecker corruption,
      MemberReleases releases,
      ReceivedReports reports,
      JoinSpaceEstimator spaceToJoin,
      LostLogMarker lostLog,
      MemberFailure failure) {
    this.raft = raft;
    this.snapshots = snapshots;
    this.batcher = batcher;
    this.waitingFollowers = waitingFollowers;
    this.readIndex = readIndex;
    this.leases = leases;
    this.coordinator = coordinator;
    this.membership = membership;
    this.corruption = corruption;
    this.releases = releases;
    this.reports = reports;
    this.spaceToJoin = spaceToJoin;
    this.lostLog = lostLog;
    this.failure = failure;
  }

  @Override
  public void handle(String from, byte kind, byte[] body, Answer answer) {
    CallKind callKind = KINDS.get(kind);
    if (callKind == null) {
      answer.fail("this member does not support calls of kind " + kind);
      return;
    }
    if (failure.lostLog().isPresent()) {
      // It may also have forgotten a vote, so it must not even confirm a term.
      answer.fail(failure.lostLog().get());
      return;
    }
    try {
      handle(from, callKind, body, answer);
    } catch (LostLogException e) {
      failure.reportLostLog(e, lostLog);
      answer.fail(e);
    } catch (IOException | RuntimeException e) {
      answer.fail(e);
    }
  }

  private void handle(String from, CallKind kind, byte[] body, Answer answer) throws IOException {
    switch (kind) {
      case VOTE -> raft.vote(body, answer);
      case APPEND -> raft.append(body, answer);
      case INSTALL_SNAPSHOT -> snapshots.receive(from, body, answer);
      case START_ELECTION -> raft.startElection(body, answer);
      case FORWARD_PROPOSAL ->
          answerLater(
              waitingFollowers
                  .track(from, batcher.proposeForwarded(LogEntryCodec.decode(body)))
                  .thenApply(result -> new byte[] {result.code()}),
              answer);
      case READ_INDEX ->
          answerLater(
              waitingFollowers
                  .track(from, readIndex.findFor(from, body))
                  .thenApply(PeerCallHandler::encodeLong),
              answer);
      case CONFIRM_TERM ->
          answer.send(new byte[] {(byte) (readIndex.confirmTerm(decodeLong(body)) ? 1 : 0)});
      case LEASE_TIME_TO_LIVE ->
          answerFromThread(
              () -> LeaseCall.encodeAnswer(leases.timeToLiveAsLeader(LeaseCall.decode(body))),
              answer);
      case MEMBERS -> answerFromThread(() -> MemberListCodec.encode(coordinator.list()), answer);
      case CHANGE_MEMBERS -> answerFromThread(() -> changeMembers(body), answer);
      case PROGRESS ->
          answer.send(snapshots.answerProgress(new String(body, StandardCharsets.UTF_8)));
      case STATE_HASH -> answerFromThread(() -> corruption.ownHash(decodeLong(body)), answer);
      case RELEASE -> answer.send(releases.answer());
      case REPORT -> {
        reports.add(from, MemberReport.decode(body));
        answer.send(new byte[0]);
      }
      case SPACE_TO_JOIN ->
          answerFromThread(() -> encodeLong(spaceToJoin.bytes(decodeLong(body))), answer);
    }
  }

  // The result of the future, including a failure, is sent as the answer.
  @SuppressWarnings("FutureReturnValueIgnored")
  private static void answerLater(CompletableFuture<byte[]> body, Answer answer) {
    body.whenComplete(
        (bytes, failure) -> {
          if (failure == null) {
            answer.send(bytes);
          } else {
            answer.fail(failure);
          }
        });
  }

  private interface Work {
    byte[] run() throws IOException, StorageException;
  }

  /// Answers on a separate thread, so that a call that takes long does not delay the connection.
  private static void answerFromThread(Work work, Answer answer) {
    Thread.ofVirtual()
        .name("raft-call")
        .start(
            () -> {
              try {
                answer.send(work.run());
              } catch (IOException | StorageException | RuntimeException e) {
                answer.fail(e);
              }
            });
  }

  /// Changes the members. A refusal is sent as an answer, since the call itself did not fail.
  private byte[] changeMembers(byte[] body) throws IOException {
    try {
      membership.change(MemberChange.decode(body));
      return MemberChangeResponse.DONE;
    } catch (StorageException e) {
      return MemberChangeResponse.encode(e);
    }
  }

  private static byte[] encodeLong(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private static long decodeLong(byte[] body) {
    return ByteBuffer.wrap(body).getLong();
  }
}

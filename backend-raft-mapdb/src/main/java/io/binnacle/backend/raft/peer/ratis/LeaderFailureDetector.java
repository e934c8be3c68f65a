package io.binnacle.backend.raft.peer.ratis;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts an election as soon as the leader's process has ended, without waiting for the election
/// timeout.
///
/// When a process ends, the operating system closes its connections at once, and refuses new ones.
/// A failure of the network or of a machine has no such signs, so the members still wait for the
/// timeout in that case. An unnecessary election does not harm the stored data. Thread-safe.
public final class LeaderFailureDetector {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);
  private static final int ATTEMPTS = 5;
  private static final long POLL_MILLIS = 20;
  private static final long ANSWER_MILLIS = 500;

  /// The voters start their elections one after the other, so that they do not compete. This is the
  /// delay between two of them.
  private static final long TURN_MILLIS = 300;

  /// A member that has run for a shorter time is still slow, so it lets the other voters go first.
  private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final RatisGate gate;
  private final RaftServer.Division division;
  private final RaftStatus status;
  private final PeerConnections connections;
  private final long startedAt = System.nanoTime();
  private volatile boolean closed;

  public LeaderFailureDetector(
      RatisGate gate,
      RaftServer.Division division,
      RaftStatus status,
      PeerConnections connections) {
    this.gate = gate;
    this.division = division;
    this.status = status;
    this.connections = connections;
  }

  public void close() {
    closed = true;
  }

  /// Called when a Raft connection that another member had opened has ended. A leader sends the log
  /// over such a connection.
  public void onConnectionEnded(String member) {
    if (isFollowing(member)) {
      long term = status.term();
      Thread.ofPlatform()
          .daemon()
          .name("raft-leader-failure")
          .start(() -> replaceIfEnded(member, term));
    }
  }

  /// Returns whether this member is a voter and follows the given leader.
  private boolean isFollowing(String member) {
    return !closed
        && status.leader().equals(Optional.of(member))
        && !member.equals(status.self())
        && status.isVoter(status.self());
  }

  /// Starts an election if the leader's process has ended and no other voter has been elected.
  private void replaceIfEnded(String leader, long term) {
    try {
      if (!hasEnded(leader)) {
        return;
      }
      List<String> candidates =
          status.voters().stream().filter(id -> !id.equals(leader)).sorted().toList();
      int turn = candidates.indexOf(status.self());
      boolean warmingUp = System.nanoTime() - startedAt < WARM_UP_NANOS;
      TimeUnit.MILLISECONDS.sleep((warmingUp ? candidates.size() + turn : turn) * TURN_MILLIS);
      if (isFollowing(leader) && status.term() == term) {
        LOG.atInfo()
            .addKeyValue("leader", leader)
            .log("the leader's process exited; starting an election");
        startElection(leader, term);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      LOG.atWarn().setCause(e).log("failed to start an early election");
    }
  }

  private boolean hasEnded(String member) throws InterruptedException {
    for (int i = 0; i < ATTEMPTS && isFollowing(member); i++) {
      try {
        CallKind.PROGRESS.request(connections, member).get(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
        return false;
      } catch (ExecutionException e) {
        if (e.getCause() instanceof ConnectException) {
          return true;
        }
        // The call failed on a connection that was still open. The next call opens a new one.
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      } catch (TimeoutException e) {
        return false;
      }
    }
    return false;
  }

  /// Starts an election. Ratis offers this only as a request from the leader, so this member makes
  /// the request to itself in the leader's name.
  private void startElection(String leader, long term) throws IOException {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    if (last == null) {
      return;
    }
    gate.startElection(
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(
                RaftMessages.head(
                    RaftPeerId.valueOf(leader),
                    division.getId(),
                    division.getMemberId().getGroupId()))
            .setLeaderLastEntry(TermIndexProto.newBuilder().setTerm(term).setIndex(last.getIndex()))
            .build());
  }
}

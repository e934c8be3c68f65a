package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.channel.PeerConnections;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.call.StallTimeout;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.read.ReadBarrier;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists and changes the members through the leader, and joins this member to a cluster.
/// Thread-safe.
public final class MembershipClient {
  private static final Logger LOG = LoggerFactory.getLogger(MembershipClient.class);
  private static final long RETRY_MILLIS = 200;
  private static final long ANSWER_MILLIS = 3000;

  /// The maximum time without progress. While a member receives a large snapshot, it makes
  /// progress.
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(10);

  private final RaftStatus status;
  private final MembershipCoordinator coordinator;
  private final PeerConnections connections;
  private final ReadBarrier barrier;
  private final Supplier<Optional<String>> failure;
  private final CatchUpProgress catchUp;

  /// @param failure returns the reason if this member can no longer join
  public MembershipClient(
      RaftStatus status,
      MembershipCoordinator coordinator,
      PeerConnections connections,
      ReadBarrier barrier,
      Supplier<Optional<String>> failure,
      CatchUpProgress catchUp) {
    this.status = status;
    this.coordinator = coordinator;
    this.connections = connections;
    this.barrier = barrier;
    this.failure = failure;
    this.catchUp = catchUp;
  }

  /// Adds this member to the cluster, and returns when it has caught up.
  ///
  /// @param seeds the addresses of current members, which are tried one after the other
  void join(MemberChange self, List<String> seeds) throws StorageException, InterruptedException {
    StallTimeout stallTimeout = new StallTimeout(STALL_TIMEOUT, catchUp::progressCount);
    Attempt add = () -> callAny(self, seeds);
    retry(add, stallTimeout);
    retry(() -> barrier.await(Deadline.usual()), stallTimeout);
  }

  private interface Attempt {
    void run() throws StorageException, IOException;
  }

  /// Repeats an attempt until it succeeds, fails for good, or makes no more progress.
  private void retry(Attempt attempt, StallTimeout stallTimeout)
      throws StorageException, InterruptedException {
    Set<String> logged = new HashSet<>();
    while (true) {
      if (failure.get().isPresent()) {
        throw new StorageException(StorageException.Code.CLOSED, failure.get().get());
      }
      try {
        attempt.run();
        return;
      } catch (StorageException e) {
        boolean isTemporary =
            switch (e.reason()) {
              case NO_LEADER, TIMEOUT, INDETERMINATE -> true;
              default -> false;
            };
        if (!isTemporary || stallTimeout.hasExpired()) {
          throw e;
        }
        logReason(e, logged);
      } catch (IOException e) {
        if (stallTimeout.hasExpired()) {
          throw new StorageException(
              StorageException.Code.NO_LEADER,
              "the cluster cannot be joined: " + e.getMessage(),
              e);
        }
        logReason(e, logged);
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  /// Logs the reason why this member cannot join yet, once. Several can alternate.
  private void logReason(Exception e, Set<String> logged) {
    String reason = String.valueOf(e.getMessage());
    // The progress of a snapshot is logged elsewhere.
    if (catchUp.snapshotProgress().isEmpty() && logged.add(reason)) {
      LOG.atInfo().addKeyValue("reason", reason).log("waiting to join the cluster");
    }
  }

  /// Sends a change to the members one after the other until one answers. A member that is not the
  /// leader forwards the change.
  private void callAny(MemberChange change, List<String> members)
      throws StorageException, IOException {
    IOException failure = new IOException("no member is known");
    for (String member : members) {
      try {
        send(change, member);
        return;
      } catch (IOException e) {
        failure = e;
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.NO_LEADER) {
          throw e;
        }
        // The next member may know a leader.
        failure = new IOException(e.getMessage(), e);
      }
    }
    throw failure;
  }

  private void send(MemberChange change, String member) throws StorageException, IOException {
    try {
      Future<byte[]> answer =
          CallKind.CHANGE_MEMBERS.request(connections, member, MemberChange.encode(change));
      MemberChangeResponse.checkDone(
          new StallTimeout(STALL_TIMEOUT, catchUp::progressCount).await(answer));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(
          StorageException.Code.INDETERMINATE, "the wait for the change was interrupted", e);
    } catch (TimeoutException e) {
      throw new StorageException(
          StorageException.Code.INDETERMINATE, "the leader did not respond in time", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
    }
  }

  /// Makes a change if this member is the leader, otherwise sends it to the leader. Tries again
  /// while there is no leader.
  public void change(MemberChange change) throws StorageException, IOException {
    Deadline deadline =
        Deadline.after(
            status.maxElectionTimeout().plusMillis(ProposalBatcher.NO_LEADER_TIMEOUT_MILLIS));
    while (true) {
      try {
        if (status.isLeader()) {
          coordinator.apply(change);
          return;
        }
        Optional<String> leader = status.otherLeader();
        if (leader.isPresent()) {
          send(change, leader.get());
          return;
        }
        throw new StorageException(StorageException.Code.NO_LEADER, "there is no leader");
      } catch (StorageException e) {
        if (e.reason() != StorageException.Code.NO_LEADER || deadline.passed()) {
          throw e;
        }
      }
      StoreErrors.pause(
          RETRY_MILLIS,
          StorageException.Code.INDETERMINATE,
          "the wait for the change was interrupted");
    }
  }

  /// Returns the leader's list of the members, or this member's own list if no leader answers.
  public List<Member> members() {
    Optional<String> leader = status.otherLeader();
    if (leader.isPresent()) {
      try {
        return MemberListCodec.decode(
            CallKind.MEMBERS
                .request(connections, leader.get())
                .get(ANSWER_MILLIS, TimeUnit.MILLISECONDS));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (ExecutionException | TimeoutException | IOException e) {
        LOG.atDebug()
            .setCause(e)
            .log("failed to read the members from the leader; using this member's own view");
      }
    }
    return coordinator.list();
  }

  /// Returns the members that are registered, but neither voters nor learners.
  public List<Member> joining() {
    return coordinator.joining();
  }

  /// Returns the addresses to which a request to join can be sent: all except this member's own.
  static List<String> seeds(Collection<String> addresses, String ownAddress) {
    return addresses.stream()
        .filter(address -> !address.isEmpty() && !address.equals(ownAddress))
        .toList();
  }
}

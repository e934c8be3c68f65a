package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.peer.call.LeaderCalls;
import io.binnacle.backend.raft.peer.call.Proposer;
import io.binnacle.backend.raft.peer.lease.LeaseManager;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.proposal.ProposalForwarder;
import io.binnacle.backend.raft.peer.proposal.RatisProposer;
import io.binnacle.backend.raft.peer.ratis.ReadIndex;
import io.binnacle.backend.raft.peer.read.ReadBarrier;
import io.binnacle.backend.raft.peer.status.LeaderMonitor;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.Workload;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// The requests that need the leader: writes, consistent reads and leases. Thread-safe.
public final class MemberRequests {
  private final LeaderMonitor leaderMonitor;
  private final LeaderCalls leaderCalls;
  private final ProposalBatcher batcher;
  private final ReadIndex readIndex;
  private final ReadBarrier barrier;
  private final LeaseManager leases;

  MemberRequests(RaftCore core, MemberSettings settings, Workload workload) {
    RaftStatus status = core.status();
    leaderMonitor =
        new LeaderMonitor(status::leader, status::isOnlyVoter, core::unreachableMembers);
    leaderCalls = new LeaderCalls(core.connections(), status::leader);
    batcher =
        new ProposalBatcher(
            status,
            new RatisProposer(core.division(), core.identity().groupId(), status),
            new ProposalForwarder(status, leaderCalls),
            workload);
    readIndex =
        new ReadIndex(
            status,
            core.connections(),
            leaderCalls,
            () -> core.failure().lostLog().isEmpty(),
            settings.slowdown());
    barrier = new ReadBarrier(readIndex, core.applied());
    leases =
        new LeaseManager(
            core.machine()::store, status, readIndex, core.applied(), leaderCalls, batcher);
  }

  /// Proposes an operation if this member is the leader, otherwise forwards it to the leader.
  /// Returns the outcome when this member has applied the operation.
  public Outcome propose(Function<OperationId, Operation> operation, Deadline deadline)
      throws StorageException {
    return leaderMonitor.run(() -> batcher.propose(operation, deadline));
  }

  /// Waits until this member has applied everything that any member acknowledged before the call.
  public void awaitAcknowledged(Deadline deadline) throws StorageException {
    long _ = leaderMonitor.run(() -> barrier.await(deadline));
  }

  /// Returns the remaining time of a store lease by the leader's clock; empty when there is no such
  /// lease.
  public Optional<Duration> leaseTimeToLive(long leaseId) throws StorageException {
    return leaderMonitor.run(() -> leases.timeToLive(leaseId));
  }

  /// Renews a store lease for its full TTL, and returns the remaining time like [#leaseTimeToLive].
  public Optional<Duration> renewLease(long leaseId) throws StorageException {
    return leaderMonitor.run(() -> leases.renew(leaseId));
  }

  Proposer proposer() {
    return operation -> propose(operation, Deadline.usual());
  }

  LeaderMonitor leaderMonitor() {
    return leaderMonitor;
  }

  LeaderCalls leaderCalls() {
    return leaderCalls;
  }

  ProposalBatcher batcher() {
    return batcher;
  }

  ReadIndex readIndex() {
    return readIndex;
  }

  ReadBarrier barrier() {
    return barrier;
  }

  LeaseManager leases() {
    return leases;
  }
}

package io.binnacle.backend.raft;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.mvcc.LeaseTable;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The store's leases for the storage SPI. Grants and revokes them through the Raft log; the leader
/// renews them. Thread-safe.
final class RaftLeases implements Leases {
  private final RaftMember member;

  RaftLeases(RaftMember member) {
    this.member = member;
  }

  @Override
  public Lease grant(Duration ttl) throws StorageException {
    Duration granted = LeaseTable.grantedTtl(ttl);
    Outcome outcome =
        member
            .requests()
            .propose(id -> new Operation.GrantLease(id, granted.toMillis()), Deadline.usual());
    if (outcome.orThrow() instanceof Outcome.LeaseGranted grantedLease) {
      return new Lease(grantedLease.leaseId(), granted, granted);
    }
    throw new IllegalStateException("unexpected outcome of a lease grant: " + outcome);
  }

  @Override
  public Lease keepAlive(long id) throws StorageException {
    return lease(id, member.requests().renewLease(id));
  }

  @Override
  public void revoke(long id) throws StorageException {
    member
        .requests()
        .propose(operationId -> new Operation.RevokeLease(operationId, id), Deadline.usual())
        .orThrow();
  }

  @Override
  public Lease timeToLive(long id) throws StorageException {
    return lease(id, member.requests().leaseTimeToLive(id));
  }

  /// @param leaderAnswer the remaining time by the leader's clock; empty for an unknown lease
  private Lease lease(long id, Optional<Duration> leaderAnswer) throws StorageException {
    Duration remaining = leaderAnswer.orElseThrow(() -> LeaseTable.notFound(id));
    // The leader may know a lease whose grant this member has not applied yet.
    long ttl = member.stateMachine().leaseTtl(id).orElseGet(remaining::toMillis);
    return new Lease(id, Duration.ofMillis(ttl), remaining);
  }

  @Override
  public List<Lease> list() throws StorageException {
    List<Lease> leases = new ArrayList<>();
    for (Map.Entry<Long, Long> lease : member.stateMachine().leaseTtls().entrySet()) {
      Optional<Duration> remaining = member.requests().leaseTimeToLive(lease.getKey());
      if (remaining.isPresent()) {
        leases.add(new Lease(lease.getKey(), Duration.ofMillis(lease.getValue()), remaining.get()));
      }
    }
    return leases;
  }
}

package io.binnacle.backend.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.TestMembers;
import io.binnacle.backend.raft.channel.NoPeerConnections;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.call.LeaderCalls;
import io.binnacle.backend.raft.peer.lease.LeaseCall;
import io.binnacle.backend.raft.peer.lease.LeaseManager;
import io.binnacle.backend.raft.peer.log.LogDirectory;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.Founders;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.proposal.ProposalForwarder;
import io.binnacle.backend.raft.peer.proposal.RatisProposer;
import io.binnacle.backend.raft.peer.ratis.NoQuorumException;
import io.binnacle.backend.raft.peer.ratis.RatisTransportType;
import io.binnacle.backend.raft.peer.ratis.ReadIndex;
import io.binnacle.backend.raft.peer.ratis.WaitingFollowers;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.files.Fsync;
import io.binnacle.spi.Workload;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.testing.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that leads and has not renewed the leases yet: Ratis says that a leader is ready before
/// it tells the state machine. A lease without any time stands for one that an earlier leader has
/// kept alive for longer than its TTL.
class LeaseManagerTest {
  private final LogDirectory log = new LogDirectory(Fsync::force, (_, _) -> {});
  private final RatisStateMachine machine =
      new RatisStateMachine(LogLimits.DEFAULT, log, TestMembers.logOnly(), (_, _) -> {});

  private final AppliedIndex applied = new AppliedIndex();
  private final Semaphore terms = new Semaphore(0);

  /// Runs once, when the leases next look at the store.
  private final AtomicReference<Runnable> meanwhile = new AtomicReference<>(() -> {});

  private RaftServer server;
  private RaftGroupId group;
  private ProposalBatcher batcher;
  private LeaseManager leases;

  @BeforeEach
  void lead(@TempDir Path directory) throws Exception {
    NoPeerConnections connections = new NoPeerConnections();
    MemberIdentity identity = MemberIdentity.create(directory, Optional.empty());
    server =
        RatisServerFactory.create(
            directory,
            identity,
            Founders.NONE,
            /* knowsOthers= */ false,
            TestMembers.settings(LogLimits.DEFAULT),
            machine,
            RatisTransportType.parameters(
                connections,
                new WaitingFollowers(),
                machine.transfers(),
                log,
                TestMembers.logOnly()));
    group = identity.groupId();
    RaftServer.Division division = server.getDivision(identity.groupId());
    RaftStatus status = new RaftStatus(division);
    LeaderCalls calls = new LeaderCalls(connections, status::leader);
    batcher =
        new ProposalBatcher(
            status,
            new RatisProposer(division, identity.groupId(), status),
            new ProposalForwarder(status, calls),
            Workload.NONE);
    leases =
        new LeaseManager(
            this::store,
            status,
            new ReadIndex(status, connections, calls, () -> true, 1),
            applied,
            calls,
            batcher);
    machine.setListener(
        new RatisStateMachine.Listener() {
          @Override
          public void onApplied(Operation operation, Outcome outcome) {
            leases.onApplied(operation, outcome);
            batcher.onApplied(operation, outcome);
          }

          @Override
          public void onLeaderReady() {
            terms.release();
          }
        });
    server.start();
    batcher.start();
    awaitNextTerm();
  }

  private void awaitNextTerm() throws InterruptedException {
    assertThat(terms.tryAcquire(1, TimeUnit.MINUTES)).as("it leads").isTrue();
  }

  private StoreStateMachine store() {
    meanwhile.getAndSet(() -> {}).run();
    return machine.store();
  }

  @AfterEach
  void stop() throws IOException {
    batcher.close();
    server.close();
  }

  @Test
  void aNewLeaderEndsNoLeaseBeforeItHasRenewedAll() throws Exception {
    long lease = grantWithoutTime();

    leases.endExpired();
    assertThat(machine.store().leaseTtl(lease)).isPresent();
    assertThatThrownBy(() -> leases.timeToLiveAsLeader(new LeaseCall(lease, /* renew= */ false)))
        .isInstanceOf(NoQuorumException.class);

    leases.renewAll();
    leases.endExpired();
    assertThat(machine.store().leaseTtl(lease)).isEmpty();
  }

  /// An expiry whose proposal has failed may be committed all the same.
  @Test
  void aLeaseWhoseExpiryWasProposedIsNotRenewed() throws Exception {
    long lease = grantWithoutTime();
    leases.renewAll();
    batcher.close();

    leases.endExpired();

    assertThat(machine.store().leaseTtl(lease)).isPresent();
    applied.advance(Long.MAX_VALUE);
    assertThat(leases.renew(lease)).isEmpty();
  }

  @Test
  void aLeaseIsNotUnknownBeforeTheLeaderHasAppliedWhatIsCommitted() throws Exception {
    long next = grant(TimeUnit.HOURS.toMillis(1)) + 1;
    leases.renewAll();
    FutureTask<Optional<Duration>> renewal = new FutureTask<>(() -> leases.renew(next));
    Thread caller = Thread.ofPlatform().start(renewal);
    Polling.eventually(() -> renewal.isDone() || caller.getState() == Thread.State.TIMED_WAITING);

    assertThat(grant(TimeUnit.HOURS.toMillis(1))).isEqualTo(next);
    applied.advance(Long.MAX_VALUE);

    assertThat(renewal.get()).isPresent();
  }

  /// The leader of the next term has deadlines of its own, which know nothing of the renewal.
  @Test
  void aRenewalIsNotConfirmedInALaterTerm() throws Exception {
    long lease = grant(TimeUnit.HOURS.toMillis(1));
    leases.renewAll();
    meanwhile.set(() -> assertThatCode(this::beElectedAgain).doesNotThrowAnyException());

    assertThatThrownBy(() -> leases.timeToLiveAsLeader(new LeaseCall(lease, /* renew= */ true)))
        .isInstanceOf(NoQuorumException.class)
        .hasMessageContaining("leadership was lost");
  }

  private void beElectedAgain() throws Exception {
    server.transferLeadership(
        new TransferLeadershipRequest(
            ClientId.randomId(), server.getId(), group, 1, /* newLeader= */ null, 60_000));
    awaitNextTerm();
  }

  private long grantWithoutTime() throws StorageException {
    return grant(0);
  }

  private long grant(long ttlMillis) throws StorageException {
    Outcome outcome =
        batcher.propose(id -> new Operation.GrantLease(id, ttlMillis), Deadline.usual());
    return ((Outcome.LeaseGranted) outcome).leaseId();
  }
}

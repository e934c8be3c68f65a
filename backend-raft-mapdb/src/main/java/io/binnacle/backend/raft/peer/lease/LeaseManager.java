package io.binnacle.backend.raft.peer.lease;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.peer.call.CallKind;
import io.binnacle.backend.raft.peer.call.LeaderCalls;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.backend.raft.peer.ratis.NoQuorumException;
import io.binnacle.backend.raft.peer.ratis.ReadIndex;
import io.binnacle.backend.raft.peer.status.AppliedIndex;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.threads.PeriodicTasks;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Renews and expires the store's leases, and reads their remaining times. Only the leader's clock
/// counts, so the other members ask the leader. Thread-safe.
public final class LeaseManager {
  /// The least time between two searches for expired leases.
  private static final Duration SEARCH_INTERVAL = Duration.ofMillis(100);

  private static final long RETRY_MILLIS = 20;
  private static final long ANSWER_MILLIS = 2000;
  private static final long NO_TERM = -1;

  private final Supplier<StoreStateMachine> store;
  private final RaftStatus status;
  private final ReadIndex readIndex;
  private final AppliedIndex applied;
  private final LeaderCalls leaderCalls;
  private final ProposalBatcher batcher;
  private final PeriodicTasks tasks = new PeriodicTasks();

  /// Has a permit when there may be an earlier deadline.
  private final Semaphore changes = new Semaphore(0);

  /// Those of the last term in which this member has led.
  private volatile LeaseDeadlines deadlines = new LeaseDeadlines(NO_TERM, Map.of());

  public LeaseManager(
      Supplier<StoreStateMachine> store,
      RaftStatus status,
      ReadIndex readIndex,
      AppliedIndex applied,
      LeaderCalls leaderCalls,
      ProposalBatcher batcher) {
    this.store = store;
    this.status = status;
    this.readIndex = readIndex;
    this.applied = applied;
    this.leaderCalls = leaderCalls;
    this.batcher = batcher;
  }

  public void start() {
    tasks.start(
        Thread.ofPlatform().daemon().name("raft-leases"),
        SEARCH_INTERVAL,
        () -> {
          endExpired();
          awaitDeadline();
        });
  }

  private void awaitDeadline() throws InterruptedException {
    Duration left =
        deadlinesAsLeader()
            .flatMap(LeaseDeadlines::untilFirst)
            .orElse(ChronoUnit.FOREVER.getDuration());
    changes.tryAcquire(
        TimeUnit.NANOSECONDS.convert(left.minus(SEARCH_INTERVAL)), TimeUnit.NANOSECONDS);
    changes.drainPermits();
  }

  public void close() {
    tasks.close();
    changes.release();
  }

  /// Renews every lease for its full TTL, since a new leader does not know the remaining times.
  public void renewAll() {
    deadlines = new LeaseDeadlines(status.term(), store.get().leaseTtls());
    changes.release();
  }

  /// Returns the deadlines if this member leads and has renewed all leases in its term. Ratis says
  /// that a leader is ready before it lets [#renewAll] be called.
  private Optional<LeaseDeadlines> deadlinesAsLeader() {
    LeaseDeadlines last = deadlines;
    return status.isLeader() && status.term() == last.term() ? Optional.of(last) : Optional.empty();
  }

  /// Adds and removes the deadlines of leases that were granted or have ended.
  public void onApplied(Operation operation, Outcome outcome) {
    if (operation instanceof Operation.GrantLease grant
        && outcome instanceof Outcome.LeaseGranted grantedLease) {
      deadlines.add(grantedLease.leaseId(), grant.ttlMillis());
      changes.release();
    }
    if (outcome instanceof Outcome.Done) {
      if (operation instanceof Operation.RevokeLease revoke) {
        deadlines.remove(revoke.leaseId());
      }
      if (operation instanceof Operation.ExpireLease expire) {
        deadlines.remove(expire.leaseId());
      }
    }
  }

  /// Returns the remaining time by the leader's clock; empty when there is no such lease.
  public Optional<Duration> timeToLive(long leaseId) throws StorageException {
    boolean renew = false;
    return askLeader(new LeaseCall(leaseId, renew));
  }

  /// Renews a lease for its full TTL, and returns the remaining time like [#timeToLive].
  public Optional<Duration> renew(long leaseId) throws StorageException {
    boolean renew = true;
    return askLeader(new LeaseCall(leaseId, renew));
  }

  /// Asks the leader, which may be this member. Tries again while there is no leader.
  private Optional<Duration> askLeader(LeaseCall call) throws StorageException {
    long began = System.nanoTime();
    while (true) {
      try {
        return requestTimeToLive(call);
      } catch (IOException e) {
        if (System.nanoTime() - began
            > TimeUnit.MILLISECONDS.toNanos(ProposalBatcher.NO_LEADER_TIMEOUT_MILLIS)) {
          throw new StorageException(
              StorageException.Code.NO_LEADER,
              "no leader responded to the lease request: " + e.getMessage());
        }
      }
      StoreErrors.pause(RETRY_MILLIS, StorageException.Code.TIMEOUT, "the wait was interrupted");
    }
  }

  private Optional<Duration> requestTimeToLive(LeaseCall call) throws IOException {
    if (status.isLeader()) {
      return timeToLiveAsLeader(call);
    }
    String leader =
        status.otherLeader().orElseThrow(() -> new NoQuorumException("there is no leader"));
    try {
      return LeaseCall.decodeAnswer(
          leaderCalls
              .call(leader, CallKind.LEASE_TIME_TO_LIVE, call.encode())
              .get(ANSWER_MILLIS, TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the wait was interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the leader did not respond", e);
    }
  }

  /// Answers as the leader.
  ///
  /// @throws IOException when this member does not lead
  public Optional<Duration> timeToLiveAsLeader(LeaseCall call) throws IOException {
    long appliedBefore = applied.get();
    Answer answer = confirmedAnswer(call);
    if (answer.timeToLive().isPresent() || appliedBefore >= answer.readIndex()) {
      return answer.timeToLive();
    }
    // A follower can apply a grant, and acknowledge it, before this member does.
    try {
      applied.await(answer.readIndex(), Deadline.after(Duration.ofMillis(ANSWER_MILLIS)));
    } catch (StorageException e) {
      throw new IOException(e.getMessage(), e);
    }
    return confirmedAnswer(call).timeToLive();
  }

  private record Answer(Optional<Duration> timeToLive, long readIndex) {}

  private Answer confirmedAnswer(LeaseCall call) throws IOException {
    LeaseDeadlines current =
        deadlinesAsLeader()
            .orElseThrow(() -> new NoQuorumException("this member is not the leader"));
    Optional<Long> ttl = store.get().leaseTtl(call.leaseId());
    boolean alive =
        ttl.isPresent() && (!call.renew() || current.renewIfAlive(call.leaseId(), ttl.get()));
    Optional<Duration> timeToLive = alive ? current.remaining(call.leaseId()) : Optional.empty();
    // Only answer if this member is still the leader: a deposed leader can neither renew a lease
    // nor measure its time.
    try {
      long index = readIndex.findAsLeader().get(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
      if (status.term() != current.term()) {
        throw new NoQuorumException("leadership was lost during the request");
      }
      return new Answer(timeToLive, index);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the wait was interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new NoQuorumException("this member cannot confirm that it is still the leader");
    }
  }

  /// Ends the expired leases, if this member leads.
  public void endExpired() {
    deadlinesAsLeader()
        .ifPresent(current -> current.findExpired().forEach(lease -> end(lease, current)));
  }

  private void end(long lease, LeaseDeadlines current) {
    long term = current.term();
    try {
      batcher.propose(id -> new Operation.ExpireLease(id, lease, term), Deadline.usual()).orThrow();
    } catch (StorageException e) {
      // After any other failure the next round tries again, if this member still leads.
      if (e.reason() == StorageException.Code.LEASE_NOT_FOUND) {
        current.remove(lease);
      }
    }
  }
}

package io.binnacle.backend.raft;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.peer.MemberMeters;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.apply.DiskSpaceGuard;
import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.mvcc.TimelineStore;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import java.time.Duration;

/// Reads the state that this member has applied, and commits through the Raft log. Thread-safe.
final class RaftStore extends TimelineStore {
  private final RaftBackend backend;
  private final RecentLatencies commitLatencies;
  private final MemberMeters meters;

  RaftStore(RaftBackend backend, RecentLatencies commitLatencies, MemberMeters meters) {
    this.backend = backend;
    this.commitLatencies = commitLatencies;
    this.meters = meters;
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    StoreErrors.checkDeadline(commit.deadline());
    long began = System.nanoTime();
    Outcome outcome = propose(commit);
    long duration = System.nanoTime() - began;
    commitLatencies.add(duration);
    meters.recordCommit(Duration.ofNanos(duration));
    if (outcome.orThrow() instanceof Outcome.WriteResult write) {
      return write.result();
    }
    throw new IllegalStateException("unexpected outcome of a write: " + outcome);
  }

  private Outcome propose(Commit commit) throws StorageException {
    try (DiskSpaceGuard.Reservation _ =
        backend.member().maintenance().diskSpace().reserve(commit.changes())) {
      return backend
          .member()
          .requests()
          .propose(
              id -> new Operation.Write(id, commit.conditions(), commit.changes()),
              commit.deadline());
    } catch (StorageException e) {
      meters.countFailedProposal();
      throw e;
    }
  }

  @Override
  protected RevisionTimeline timeline() throws StorageException {
    return backend.stateMachine().timeline();
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    RaftMember member = backend.member();
    if (consistency == Consistency.LINEARIZABLE) {
      member.requests().awaitAcknowledged(Deadline.usual());
    }
    return member.stateMachine().timeline().newest().number();
  }

  @Override
  protected StoreRevision requestedRevision(ReadOptions options) throws StorageException {
    RaftMember member = backend.member();
    if (options.consistency() == Consistency.LINEARIZABLE) {
      member.requests().awaitAcknowledged(options.deadline());
    }
    return member.stateMachine().timeline().at(options.atRevision());
  }
}

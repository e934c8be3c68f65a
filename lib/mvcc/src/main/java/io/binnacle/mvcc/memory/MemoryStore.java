package io.binnacle.mvcc.memory;

import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreErrors;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.mvcc.TimelineStore;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import java.util.Optional;
import java.util.OptionalLong;

/// The reads, commits and watches of a [MemoryBackend]. Thread-safe.
final class MemoryStore extends TimelineStore {
  private final MemoryState state;
  private final MemoryLeases leases;
  private final RecentLatencies commitLatencies;

  MemoryStore(MemoryState state, MemoryLeases leases, RecentLatencies commitLatencies) {
    this.state = state;
    this.leases = leases;
    this.commitLatencies = commitLatencies;
  }

  @Override
  protected RevisionTimeline timeline() throws StorageException {
    state.checkOpen();
    return state.timeline();
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    long began = System.nanoTime();
    try {
      synchronized (state) {
        return checkAndApply(commit);
      }
    } finally {
      commitLatencies.add(System.nanoTime() - began);
    }
  }

  private CommitResult checkAndApply(Commit commit) throws StorageException {
    StoreRevision newest = state.newest();
    StoreErrors.checkDeadline(commit.deadline());
    Optional<CommitResult.Conflict> conflict = newest.conflict(commit.conditions());
    if (conflict.isPresent()) {
      return conflict.get();
    }
    leases.table().checkLeases(commit.changes(), _ -> true);
    state.quota().check(commit.changes());
    CommitResult.Committed result = state.apply(commit.changes());
    if (result.revision() > newest.number()) {
      leases.table().updateAttachedKeys(state.timeline().newest());
    }
    return result;
  }

  @Override
  protected StoreRevision requestedRevision(ReadOptions options) throws StorageException {
    OptionalLong requested = options.atRevision();
    return requested.isEmpty() ? state.newest() : state.at(requested.getAsLong());
  }
}

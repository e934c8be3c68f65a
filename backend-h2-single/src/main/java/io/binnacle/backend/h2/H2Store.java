package io.binnacle.backend.h2;

import io.binnacle.mvcc.RecentLatencies;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.TimelineStore;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import java.util.Optional;

/// Reads from the published revisions, and commits through the [CommitWriter]. Thread-safe.
final class H2Store extends TimelineStore {
  private final H2Backend backend;
  private final RecentLatencies commitLatencies;

  H2Store(H2Backend backend, RecentLatencies commitLatencies) {
    this.backend = backend;
    this.commitLatencies = commitLatencies;
  }

  @Override
  protected RevisionTimeline timeline() throws StorageException {
    return backend.engine().timeline();
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    Engine engine = backend.engine();
    long began = System.nanoTime();
    CommitResult result =
        engine.writer().write(batch -> applyCommit(commit, batch, engine), commit.deadline());
    commitLatencies.add(System.nanoTime() - began);
    return result;
  }

  private static CommitResult applyCommit(Commit commit, WriteBatch batch, Engine engine)
      throws StorageException {
    Optional<CommitResult.Conflict> conflict = batch.newest().conflict(commit.conditions());
    if (conflict.isPresent()) {
      return conflict.get();
    }
    engine.leases().checkLeasesExist(commit.changes());
    engine.storageQuota().check(commit.changes());
    return batch.apply(commit.changes());
  }
}

package io.binnacle.mvcc.commit;

import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.TimelineStore;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;

/// Reads from the published revisions, and commits through the [CommitWriter]. Thread-safe.
public final class LocalStore extends TimelineStore {
  private final Source source;

  /// Returns the state of the store, and fails if the store does not serve.
  @FunctionalInterface
  public interface Source {
    LocalState get() throws StorageException;
  }

  public LocalStore(Source source) {
    this.source = source;
  }

  @Override
  protected RevisionTimeline timeline() throws StorageException {
    return source.get().timeline();
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    StorageLimits.check(commit);
    return source.get().commit(commit);
  }
}

package io.binnacle.cli.embedded;

import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;

/// A store that reports its commits to a listener.
public record ObservedStore(Store delegate, CommitListener listener) implements Store {

  /// Receives each commit that has succeeded, on the thread that made it.
  @FunctionalInterface
  public interface CommitListener {
    void committed(Commit commit, CommitResult.Committed result);
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    return delegate.read(key, options);
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    return delegate.list(range, options);
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return delegate.count(range, options);
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    CommitResult result = delegate.commit(commit);
    if (result instanceof CommitResult.Committed done) {
      listener.committed(commit, done);
    }
    return result;
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener watcher)
      throws StorageException {
    return delegate.watch(range, after, options, watcher);
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    return delegate.revision(consistency);
  }
}

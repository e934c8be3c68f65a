package io.binnacle.tck.storage;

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

/// A store that forwards all calls to another one. Subclasses override some of the methods, for
/// tests that need a store that fails or records its calls. As thread-safe as the other store.
public class ForwardingStore implements Store {
  private final Store delegate;

  public ForwardingStore(Store delegate) {
    this.delegate = delegate;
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
    return delegate.commit(commit);
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    return delegate.watch(range, after, options, listener);
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    return delegate.revision(consistency);
  }
}

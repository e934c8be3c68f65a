package io.binnacle.apimachinery.storage;

import io.binnacle.spi.storage.ChangeListener;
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

/// A store that intercepts only commits, and passes reads and watches on to another store.
public interface DelegatingStore extends Store {
  Store delegate();

  @Override
  default ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    return delegate().read(key, options);
  }

  @Override
  default Page list(KeyRange range, ListOptions options) throws StorageException {
    return delegate().list(range, options);
  }

  @Override
  default long count(KeyRange range, ReadOptions options) throws StorageException {
    return delegate().count(range, options);
  }

  @Override
  default Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    return delegate().watch(range, after, options, listener);
  }

  @Override
  default long revision(Consistency consistency) throws StorageException {
    return delegate().revision(consistency);
  }
}

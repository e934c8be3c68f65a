package io.binnacle.controllermanager.fence;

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

/// A store that passes each commit through the [WriteFence] of the calling thread, if the thread
/// has one. Thread-safe.
public record FencedStore(Store store) implements Store {
  private static final ScopedValue<WriteFence> FENCE = ScopedValue.newInstance();

  static ScopedValue.Carrier bind(WriteFence fence) {
    return ScopedValue.where(FENCE, fence);
  }

  @Override
  public CommitResult commit(Commit commit) throws StorageException {
    return FENCE.isBound() ? FENCE.get().commit(store, commit) : store.commit(commit);
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    return store.read(key, options);
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    return store.list(range, options);
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return store.count(range, options);
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    return store.watch(range, after, options, listener);
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    return store.revision(consistency);
  }
}

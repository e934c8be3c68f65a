package io.binnacle.mvcc;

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

/// The reads and watches of a store that keeps a [RevisionTimeline]. Thread-safe.
public abstract class TimelineStore implements Store {

  /// @throws StorageException if the store is not open
  protected abstract RevisionTimeline timeline() throws StorageException;

  /// Returns the revision that a read sees.
  protected StoreRevision requestedRevision(ReadOptions options) throws StorageException {
    return timeline().at(options.atRevision());
  }

  @Override
  public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
    StoreRevision revision = requestedRevision(options);
    return new ReadResult(revision.number(), revision.state().get(key));
  }

  @Override
  public Page list(KeyRange range, ListOptions options) throws StorageException {
    return requestedRevision(options.read()).page(range, options);
  }

  @Override
  public long count(KeyRange range, ReadOptions options) throws StorageException {
    return requestedRevision(options).state().count(range);
  }

  @Override
  public long revision(Consistency consistency) throws StorageException {
    return timeline().newest().number();
  }

  @Override
  public Subscription watch(
      KeyRange range, long after, WatchOptions options, ChangeListener listener)
      throws StorageException {
    return timeline().subscribe(range, after, options, listener);
  }
}

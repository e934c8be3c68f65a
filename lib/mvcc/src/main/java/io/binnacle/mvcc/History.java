package io.binnacle.mvcc;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import java.util.List;

/// Reads old revisions, which are no longer in memory, from the store's files. Thread-safe.
public interface History {

  /// Returns the state at a revision.
  ///
  /// @param oldestInMemory the oldest revision in memory. The requested state can be computed from
  ///   it, by undoing the changes after `revision`
  EntryTree at(long revision, StoreRevision oldestInMemory) throws StorageException;

  /// Returns the changes for a watch in the revisions above `after` up to `upTo`. May stop before
  /// `upTo`; [Batches#end] is then the revision to continue after.
  Batches batches(KeyRange range, boolean withPrevious, long after, long upTo)
      throws StorageException;

  /// Some of the changes for a watch.
  ///
  /// @param end the last revision that the batches cover
  record Batches(List<ChangeBatch> batches, long end) {}
}

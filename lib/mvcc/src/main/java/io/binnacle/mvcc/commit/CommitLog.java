package io.binnacle.mvcc.commit;

import io.binnacle.spi.storage.StorageException;
import java.io.IOException;

/// Where a store makes its changes durable.
public interface CommitLog {
  /// Writes a batch as a whole, and returns when it is durable. Called by one platform thread,
  /// which is never interrupted.
  ///
  /// @throws StorageException if nothing was written, and later batches may succeed
  /// @throws IOException if the outcome is unknown, which stops the store
  void append(WriteBatch batch) throws StorageException, IOException, InterruptedException;
}

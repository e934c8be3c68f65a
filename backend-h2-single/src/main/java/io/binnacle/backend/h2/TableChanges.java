package io.binnacle.backend.h2;

import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.commit.RowHistory;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;

/// Reads the history from the tables. Thread-safe.
record TableChanges(Tables tables) implements RowHistory.Reader {
  /// The number of revisions that are read at a time.
  private static final int CHUNK_REVISIONS = 1000;

  /// The size of the values that are read at a time.
  private static final long CHUNK_BYTES = 4 << 20;

  @Override
  public RowHistory.Changes changes(KeyRange range, long after, long upTo) throws StorageException {
    try {
      return tables.changes(range, after, Math.min(upTo, after + CHUNK_REVISIONS), CHUNK_BYTES);
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "history cannot be read: " + e.getMessage(), e);
    }
  }
}

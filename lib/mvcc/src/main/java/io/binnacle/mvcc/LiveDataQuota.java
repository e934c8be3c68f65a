package io.binnacle.mvcc;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.StorageException;
import java.util.List;

/// The storage quota: tracks the size of the live keys and values, and refuses puts when it reaches
/// the limit. Changed only by the store's writer; other threads may read it.
public final class LiveDataQuota {
  private volatile long used;
  private volatile long limit;

  public LiveDataQuota(EntryTree state, long limit) {
    this.limit = limit;
    addEntries(state);
  }

  /// Adds the size of all entries of a restored state.
  public void addEntries(EntryTree state) {
    state.forEach(entry -> adjustUsed(size(entry)));
  }

  /// Returns the size of the live keys and values in bytes.
  public long used() {
    return used;
  }

  /// Returns the limit in bytes; 0 for none.
  public long limit() {
    return limit;
  }

  public void setLimit(long bytes) {
    limit = bytes;
  }

  /// Checks whether the changes are allowed. Deletions always are, since they free space.
  ///
  /// @throws StorageException `NO_SPACE` when there is a put and the limit is reached
  public void check(List<Change> changes) throws StorageException {
    check(changes, used, limit);
  }

  /// The same for a store that counts its data itself.
  ///
  /// @param limit zero for none
  public static void check(List<Change> changes, long used, long limit) throws StorageException {
    if (limit > 0
        && used >= limit
        && changes.stream().anyMatch(change -> change instanceof Change.Put)) {
      throw new StorageException(
          StorageException.Code.NO_SPACE,
          "the store holds " + used + " bytes; its quota is " + limit);
    }
  }

  /// Adjusts the size by the changes of new revisions.
  public void addChanges(List<StoreRevision> revisions) {
    long difference = 0;
    for (StoreRevision revision : revisions) {
      for (Event event : revision.events()) {
        difference -= event.previous().map(LiveDataQuota::size).orElse(0L);
        if (event instanceof Event.Put put) {
          difference += size(put.entry());
        }
      }
    }
    adjustUsed(difference);
  }

  /// Adds to the size. This need not be atomic, since only the store's writer changes the size.
  /// Error Prone refuses the shorter `+=` on a volatile field.
  private void adjustUsed(long difference) {
    long before = used;
    used = before + difference;
  }

  private static long size(Entry entry) {
    return (long) entry.key().length() + entry.value().length();
  }
}

package io.binnacle.mvcc.engine;

import io.binnacle.mvcc.commit.Row;
import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the rows that compactions have made obsolete, a few at a time. Thread-safe.
///
/// A slow client or the watch cache may still hold a compacted value. Its row then stays as an
/// *orphan* until the garbage collector has found the value unreachable, or until the next start.
final class HistoryCleaner {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryCleaner.class);

  /// Orphans may take as much disk space as the live data, and at least this much.
  private static final long MIN_ORPHAN_BYTES = 1 << 30;

  private static final int BATCH_ORPHANS = 500;

  private final OpenEngine engine;
  private final EngineValues values;
  private final EngineChanges changes;

  /// Guarded by this, like the next field.
  private final List<Orphan> orphans = new ArrayList<>();

  /// The size of the orphans that the last forced garbage collection could not free.
  private long neededBytes;

  private record Orphan(Bytes marker, EngineValues.Replaced value) {}

  HistoryCleaner(EngineChanges changes) {
    this.engine = changes.engine();
    this.values = changes.values();
    this.changes = changes;
  }

  /// Deletes the orphans of the last run. Must precede all other calls.
  void deleteStoredOrphans() throws StorageException {
    List<Bytes> markers = new ArrayList<>();
    engine.scan(
        Layout.key(Layout.ORPHAN, 0), Layout.end(Layout.ORPHAN), row -> markers.add(row.key()));
    delete(markers);
  }

  /// @param liveBytes the size of the live data
  synchronized void clean(long compactedRevision, long liveBytes) throws StorageException {
    long cleaned = engine.get(Layout.Setting.CLEANED);
    while (cleaned < compactedRevision) {
      cleaned = cleanChunk(cleaned, compactedRevision);
    }
    deleteUnusedOrphans();
    // The collector may not look for a long time, since these values take so little of the heap.
    long bytes = orphanBytes();
    neededBytes = Math.min(neededBytes, bytes);
    if (bytes > Math.max(MIN_ORPHAN_BYTES, liveBytes) && bytes > 2 * neededBytes) {
      collectOrphans();
    }
  }

  /// Deletes all orphans after moving their values to the heap, if those fit into `heapBytes`.
  ///
  /// @return whether none is left
  synchronized boolean deleteAllOrphans(long heapBytes) throws StorageException {
    if (orphanBytes() > heapBytes) {
      collectOrphans();
    }
    if (orphanBytes() > heapBytes) {
      return false;
    }
    for (Orphan orphan : orphans) {
      orphan.value().moveToHeap();
    }
    delete(orphans.stream().map(Orphan::marker).toList());
    orphans.clear();
    return true;
  }

  /// Reads the changes up to a revision with their values, while none is deleted.
  synchronized void verify(long upTo) throws StorageException {
    changes.verify(upTo);
  }

  /// Returns the revision up to which the rows are clean now.
  private long cleanChunk(long cleaned, long upTo) throws StorageException {
    List<Row> rows = changes.chunk(cleaned, upTo);
    long end = rows.isEmpty() ? upTo : rows.getLast().revision();
    long keys = engine.get(Layout.Setting.KEYS_AT_CLEANED);
    List<StorageEngine.Row> puts = new ArrayList<>();
    List<Bytes> deletes = new ArrayList<>();
    List<Orphan> found = new ArrayList<>();
    for (Row row : rows) {
      if (row.deleted()) {
        deletes.add(Layout.key(Layout.CHANGE, row.revision(), row.key()));
      } else {
        keys++;
      }
      if (row.previousRevision() != 0) {
        keys--;
        Bytes previous = Layout.key(Layout.CHANGE, row.previousRevision(), row.key());
        deletes.add(previous);
        values
            .inUse(row.key(), row.previousRevision())
            .ifPresentOrElse(
                value -> found.add(new Orphan(Layout.withKind(Layout.ORPHAN, previous), value)),
                () -> deletes.add(Layout.withKind(Layout.VALUE, previous)));
      }
    }
    found.forEach(orphan -> puts.add(Layout.encodeNumber(orphan.marker(), 0)));
    puts.add(Layout.encodeNumber(Layout.Setting.CLEANED.key(), end));
    puts.add(Layout.encodeNumber(Layout.Setting.KEYS_AT_CLEANED.key(), keys));
    engine.write(puts, deletes);
    orphans.addAll(found);
    return end;
  }

  private void collectOrphans() throws StorageException {
    LOG.atInfo()
        .addKeyValue("bytes", orphanBytes())
        .log("running a garbage collection to free the disk space of compacted values");
    values.collectGarbage();
    deleteUnusedOrphans();
    neededBytes = orphanBytes();
  }

  private void deleteUnusedOrphans() throws StorageException {
    Set<Orphan> unused =
        orphans.stream().filter(orphan -> !orphan.value().isInUse()).collect(Collectors.toSet());
    delete(unused.stream().map(Orphan::marker).sorted().toList());
    orphans.removeIf(unused::contains);
  }

  private long orphanBytes() {
    return orphans.stream().mapToLong(orphan -> orphan.value().length()).sum();
  }

  private void delete(List<Bytes> markers) throws StorageException {
    for (List<Bytes> batch :
        markers.stream().gather(Gatherers.windowFixed(BATCH_ORPHANS)).toList()) {
      engine.write(
          List.of(),
          batch.stream()
              .flatMap(marker -> Stream.of(marker, Layout.withKind(Layout.VALUE, marker)))
              .toList());
    }
  }
}

package io.binnacle.backend.h2;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.backend.h2.log.Row;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.History;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads old states and changes, which are no longer in memory, from the tables.
///
/// Thread-safe. An old state is computed from the oldest state in memory by undoing the changes
/// after the requested revision. The last few states are cached, since all pages of one list
/// request the same revision.
final class TableHistory implements History {
  /// The number of revisions that are read at a time.
  private static final int CHUNK_REVISIONS = 1000;

  /// The size of the values that are read at a time.
  private static final long CHUNK_BYTES = 4 << 20;

  private static final int CACHE_SIZE = 4;

  private final Tables tables;
  private final LargeValues largeValues;

  /// Guarded by this.
  private final Map<Long, EntryTree> cache = new LruMap<>(CACHE_SIZE);

  TableHistory(Tables tables, LargeValues largeValues) {
    this.tables = tables;
    this.largeValues = largeValues;
  }

  @Override
  public synchronized EntryTree at(long revision, StoreRevision oldestInMemory)
      throws StorageException {
    EntryTree state = cache.get(revision);
    if (state == null) {
      state = undo(revision, oldestInMemory);
      cache.put(revision, state);
    }
    return state;
  }

  @Override
  public Batches batches(KeyRange range, boolean withPrevious, long after, long upTo)
      throws StorageException {
    Tables.Changes chunk = nextChunk(range, after, upTo);
    Map<Long, List<Event>> events = new LinkedHashMap<>();
    for (Tables.RowWithPrevious change : chunk.rows()) {
      events
          .computeIfAbsent(change.row().revision(), number -> new ArrayList<>())
          .add(event(change));
    }
    List<ChangeBatch> batches = new ArrayList<>(events.size());
    for (Map.Entry<Long, List<Event>> entry : events.entrySet()) {
      StoreRevision.batch(entry.getKey(), entry.getValue(), range, withPrevious)
          .ifPresent(batches::add);
    }
    return new Batches(batches, chunk.end());
  }

  /// Undoes the changes after `revision` in a newer state. Only the first change of each key
  /// matters, since it has replaced the entry that the key had at `revision`.
  private EntryTree undo(long revision, StoreRevision newer) throws StorageException {
    EntryTree state = newer.state();
    Set<Bytes> restored = new HashSet<>();
    long after = revision;
    while (after < newer.number()) {
      Tables.Changes chunk = nextChunk(KeyRange.all(), after, newer.number());
      for (Tables.RowWithPrevious change : chunk.rows()) {
        Bytes key = change.row().key();
        if (restored.add(key)) {
          Optional<Entry> previous = change.previous().map(this::entry);
          state = previous.isPresent() ? state.with(previous.get()) : state.without(key);
        }
      }
      after = chunk.end();
    }
    return state;
  }

  private Tables.Changes nextChunk(KeyRange range, long after, long upTo) throws StorageException {
    try {
      return tables.changes(range, after, Math.min(upTo, after + CHUNK_REVISIONS), CHUNK_BYTES);
    } catch (IOException e) {
      throw new StorageException(
          StorageException.Code.CORRUPT, "history cannot be read: " + e.getMessage(), e);
    }
  }

  private Entry entry(Row row) {
    return row.entry(largeValues::offload);
  }

  private Event event(Tables.RowWithPrevious change) {
    Optional<Entry> previous = change.previous().map(this::entry);
    return change.row().deleted()
        ? new Event.Deleted(change.row().key(), previous)
        : new Event.Put(entry(change.row()), previous);
  }
}

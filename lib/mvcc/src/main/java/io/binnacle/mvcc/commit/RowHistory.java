package io.binnacle.mvcc.commit;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.History;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Reads old states and changes, which are no longer in memory, from a store's rows.
///
/// Thread-safe. An old state is computed from the oldest state in memory by undoing the changes
/// after the requested revision. The last few states are cached, since all pages of one list
/// request the same revision.
public final class RowHistory implements History {
  private static final int CACHE_SIZE = 4;

  private final Reader reader;
  private final UnaryOperator<Bytes> offload;

  /// Guarded by this.
  private final Map<Long, EntryTree> cache = new LruMap<>(CACHE_SIZE);

  /// A row and the one that it replaced.
  public record RowWithPrevious(Row row, Optional<Row> previous) {}

  /// Rows in the order of their revisions.
  ///
  /// @param end the last revision that was searched
  public record Changes(List<RowWithPrevious> rows, long end) {}

  /// Reads a store's rows.
  @FunctionalInterface
  public interface Reader {
    /// Returns the rows of whole revisions above `after`: at least one revision, and as many up to
    /// `upTo` as fit into a little memory.
    Changes changes(KeyRange range, long after, long upTo) throws StorageException;
  }

  /// @param offload returns the form in which the value of a row is kept
  public RowHistory(Reader reader, UnaryOperator<Bytes> offload) {
    this.reader = reader;
    this.offload = offload;
  }

  /// Drops the cached states that are compacted, and with them their values.
  public synchronized void forgetBelow(long revision) {
    cache.keySet().removeIf(cached -> cached < revision);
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
    Changes chunk = reader.changes(range, after, upTo);
    Map<Long, List<Event>> events = new LinkedHashMap<>();
    for (RowWithPrevious change : chunk.rows()) {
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
      Changes chunk = reader.changes(KeyRange.all(), after, newer.number());
      for (RowWithPrevious change : chunk.rows()) {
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

  private Entry entry(Row row) {
    return row.entry(offload);
  }

  private Event event(RowWithPrevious change) {
    Optional<Entry> previous = change.previous().map(this::entry);
    return change.row().deleted()
        ? new Event.Deleted(change.row().key(), previous)
        : new Event.Put(entry(change.row()), previous);
  }
}

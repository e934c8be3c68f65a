package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.Row;
import io.binnacle.backend.h2.log.StoreMutation;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Collects the changes of several writes that are written to the journal together. Until then, the
/// changes are visible only to the later writes in the batch.
///
/// Used by the writer's thread alone.
final class WriteBatch {
  private final UnaryOperator<Bytes> offload;
  private EntryTree state;
  private long revision;
  private final List<StoreMutation> mutations = new ArrayList<>();
  private final List<StoreRevision> revisions = new ArrayList<>();
  private final List<Runnable> effects = new ArrayList<>();
  private final List<Runnable> reversals = new ArrayList<>();

  /// @param offload moves a new value out of the heap if it is large
  WriteBatch(StoreRevision newest, UnaryOperator<Bytes> offload) {
    this.offload = offload;
    this.state = newest.state();
    this.revision = newest.number();
  }

  EntryTree state() {
    return state;
  }

  long revision() {
    return revision;
  }

  List<StoreMutation> mutations() {
    return mutations;
  }

  List<StoreRevision> revisions() {
    return revisions;
  }

  /// Returns the actions to run once the batch is durable, before the results are returned.
  List<Runnable> effects() {
    return effects;
  }

  /// Returns the actions to run instead if the batch cannot be written.
  List<Runnable> reversals() {
    return reversals;
  }

  void add(StoreMutation mutation, Runnable effect) {
    mutations.add(mutation);
    effects.add(effect);
  }

  /// Applies the changes of one write as a new revision. The caller has checked its conditions.
  CommitResult.Committed apply(List<? extends Change> changes) {
    long number = revision + 1;
    List<Optional<Entry>> previous = new ArrayList<>(changes.size());
    List<Event> events = new ArrayList<>(changes.size());
    for (Change change : changes) {
      Optional<Entry> oldEntry = state.get(change.key());
      previous.add(oldEntry);
      if (change instanceof Change.Delete && oldEntry.isEmpty()) {
        continue;
      }
      Row row = row(change, number, events.size(), oldEntry);
      mutations.add(new StoreMutation.KeyChanged(row));
      if (row.deleted()) {
        state = state.without(row.key());
        events.add(new Event.Deleted(row.key(), oldEntry));
      } else {
        Entry entry = row.entry(offload);
        state = state.with(entry);
        events.add(new Event.Put(entry, oldEntry));
      }
    }
    if (events.isEmpty()) {
      return new CommitResult.Committed(revision, previous);
    }
    revision = number;
    revisions.add(new StoreRevision(number, state, List.copyOf(events)));
    return new CommitResult.Committed(number, previous);
  }

  private static Row row(Change change, long number, int position, Optional<Entry> oldEntry) {
    long previousRevision = oldEntry.map(Entry::modRevision).orElse(0L);
    return switch (change) {
      case Change.Put put ->
          Row.put(
              new Entry(
                  oldEntry.map(Entry::key).orElse(put.key()), // One copy for all versions.
                  put.value(),
                  oldEntry.map(Entry::createRevision).orElse(number),
                  number,
                  oldEntry.map(Entry::version).orElse(0L) + 1,
                  put.leaseId()),
              position,
              previousRevision);
      case Change.Delete delete -> Row.deletion(number, position, delete.key(), previousRevision);
    };
  }
}

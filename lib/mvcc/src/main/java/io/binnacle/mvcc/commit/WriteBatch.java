package io.binnacle.mvcc.commit;

import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// Collects the changes of several writes that are written to the log together. Until then, the
/// changes are visible only to the later writes in the batch.
///
/// Used by the writer's thread alone.
public final class WriteBatch {
  private final StoreRevision.Offload offload;
  private StoreRevision newest;
  private final List<StoreMutation> mutations = new ArrayList<>();
  private final List<StoreRevision> revisions = new ArrayList<>();
  private final List<Runnable> effects = new ArrayList<>();
  private final List<Runnable> reversals = new ArrayList<>();

  /// @param offload moves a new value out of the heap
  WriteBatch(StoreRevision newest, StoreRevision.Offload offload) {
    this.offload = offload;
    this.newest = newest;
  }

  /// Returns the revision that includes the writes so far.
  StoreRevision newest() {
    return newest;
  }

  public List<StoreMutation> mutations() {
    return mutations;
  }

  public List<StoreRevision> revisions() {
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

  /// Returns the revision to which this batch compacts; 0 for none.
  long compactedRevision() {
    long revision = 0;
    for (StoreMutation mutation : mutations) {
      if (mutation instanceof StoreMutation.HistoryCompacted compaction) {
        revision = compaction.revision();
      }
    }
    return revision;
  }

  void add(StoreMutation mutation, Runnable effect) {
    mutations.add(mutation);
    effects.add(effect);
  }

  /// Applies the changes of one write as a new revision. The caller has checked its conditions.
  CommitResult.Committed apply(List<? extends Change> changes) {
    StoreRevision.Applied applied = newest.apply(changes, offload);
    if (applied.revision().isPresent()) {
      newest = applied.revision().get();
      revisions.add(newest);
      addRows(changes);
    }
    return applied.result();
  }

  /// Rows take their values from the changes, since those of the events may be out of the heap.
  private void addRows(List<? extends Change> changes) {
    Iterator<Change.Put> puts =
        changes.stream()
            .filter(Change.Put.class::isInstance)
            .map(Change.Put.class::cast)
            .iterator();
    for (int i = 0; i < newest.events().size(); i++) {
      Event event = newest.events().get(i);
      long previous = event.previous().map(Entry::modRevision).orElse(0L);
      Row row =
          event instanceof Event.Put put
              ? Row.put(put.entry().withValue(puts.next().value()), i, previous)
              : Row.deletion(newest.number(), i, event.key(), previous);
      mutations.add(new StoreMutation.KeyChanged(row));
    }
  }
}

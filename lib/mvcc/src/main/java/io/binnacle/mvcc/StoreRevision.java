package io.binnacle.mvcc;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// One revision of the store: the state after it, and its changes. Immutable.
///
/// @param number the revision
/// @param state every live entry
/// @param events the changes, each with the entry that it replaced
public record StoreRevision(long number, EntryTree state, List<Event> events) {

  /// One in this many revisions keeps its own tree when it is no longer the newest.
  private static final int REVISIONS_PER_TREE = 64;

  /// The memory of a revision without its events.
  private static final int REVISION_BYTES = 150;

  /// The memory of an event with its entry and its share of the trees that are kept.
  private static final int EVENT_BYTES = 450;

  /// Saves memory once there is a newer revision: most older ones are computed from a later one
  /// when they are read.
  ///
  /// @param next the revision after this one
  public void saveMemory(StoreRevision next) {
    if (number % REVISIONS_PER_TREE != 0) {
      state.deriveFrom(next.state, next.events);
    }
  }

  /// Returns the conflict of a commit on top of this revision; empty if its conditions hold.
  public Optional<CommitResult.Conflict> conflict(List<Condition> conditions) {
    List<Optional<Entry>> current = new ArrayList<>(conditions.size());
    boolean conditionsHold = true;
    for (Condition condition : conditions) {
      Optional<Entry> entry = state.get(condition.key());
      current.add(entry);
      conditionsHold &= entry.map(Entry::modRevision).orElse(0L) == condition.expectedModRevision();
    }
    return conditionsHold
        ? Optional.empty()
        : Optional.of(new CommitResult.Conflict(number, current));
  }

  /// @param revision the new revision; empty if nothing changed
  public record Applied(CommitResult.Committed result, Optional<StoreRevision> revision) {}

  /// Applies the changes of one commit on top of this revision. The caller publishes the result.
  ///
  /// @param offload returns the form in which a new value is kept, which may be outside the heap
  public Applied apply(List<? extends Change> changes, UnaryOperator<Bytes> offload) {
    return apply(changes, (_, _, value) -> offload.apply(value));
  }

  /// Returns the form in which a new value is kept, for a store that finds it by key and revision.
  @FunctionalInterface
  public interface Offload {
    Bytes apply(Bytes key, long revision, Bytes value);
  }

  /// As [#apply(List, UnaryOperator)].
  public Applied apply(List<? extends Change> changes, Offload offload) {
    long next = number + 1;
    EntryTree entries = state;
    List<Optional<Entry>> previous = new ArrayList<>(changes.size());
    List<Event> newEvents = new ArrayList<>(changes.size());
    for (Change change : changes) {
      Optional<Entry> before = entries.get(change.key());
      previous.add(before);
      if (change instanceof Change.Put put) {
        Bytes key = before.map(Entry::key).orElse(put.key()); // One copy for all versions.
        Entry entry =
            new Entry(
                key,
                offload.apply(key, next, put.value()),
                before.map(Entry::createRevision).orElse(next),
                next,
                before.map(Entry::version).orElse(0L) + 1,
                put.leaseId());
        entries = entries.with(entry);
        newEvents.add(new Event.Put(entry, before));
      } else if (before.isPresent()) {
        entries = entries.without(change.key());
        newEvents.add(new Event.Deleted(change.key(), before));
      }
    }
    return newEvents.isEmpty()
        ? new Applied(new CommitResult.Committed(number, previous), Optional.empty())
        : new Applied(
            new CommitResult.Committed(next, previous),
            Optional.of(new StoreRevision(next, entries, List.copyOf(newEvents))));
  }

  /// Returns the entries of a range, up to the limit in the options.
  public Page page(KeyRange range, ListOptions options) {
    int limit = options.limit() == 0 ? Integer.MAX_VALUE : options.limit();
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : state.range(range)) {
      if (entries.size() == limit) {
        Bytes next = entry.key();
        return new Page(number, entries, Optional.of(next), state.count(range.from(next)));
      }
      entries.add(options.keysOnly() ? entry.withValue(Bytes.empty()) : entry);
    }
    return new Page(number, entries, Optional.empty(), 0);
  }

  /// Passes this revision to a sink, and returns its number.
  ///
  /// @param leases the current TTLs in milliseconds, by lease id
  public long snapshot(Map<Long, Long> leases, SnapshotSink sink) throws StorageException {
    SortedMap<Long, Long> complete = new TreeMap<>(leases);
    for (Entry entry : state) {
      if (entry.leaseId() != 0) {
        complete.putIfAbsent(entry.leaseId(), LeaseTable.ENDED_LEASE_MILLIS);
      }
    }
    sink.begin(new SnapshotHeader(number, complete, state.size()));
    for (Entry entry : state) {
      sink.add(entry);
    }
    return number;
  }

  /// Computes a hash over all live entries, to compare members.
  public Bytes hash() {
    StateHash hash = new StateHash();
    state.forEach(hash::add);
    return hash.finish();
  }

  /// Returns the changes for a watch of the range; empty when there are none.
  ///
  /// @param withPrevious whether to include the entries that the changes replaced
  public Optional<ChangeBatch> batch(KeyRange range, boolean withPrevious) {
    return batch(number, events, range, withPrevious);
  }

  /// Returns the changes for a watch of the range from a revision that is not in memory; empty when
  /// there are none.
  public static Optional<ChangeBatch> batch(
      long revision, List<Event> events, KeyRange range, boolean withPrevious) {
    List<Event> chosen = new ArrayList<>(events.size());
    for (Event event : events) {
      if (range.contains(event.key())) {
        chosen.add(withPrevious ? event : withoutPrevious(event));
      }
    }
    return chosen.isEmpty() ? Optional.empty() : Optional.of(new ChangeBatch(revision, chosen));
  }

  /// Estimates the memory that this revision needs, with the values that it replaced.
  long heapBytes() {
    long bytes = REVISION_BYTES;
    for (Event event : events) {
      bytes += EVENT_BYTES;
      bytes +=
          event.previous().map(previous -> (long) previous.value().lengthInMemory()).orElse(0L);
    }
    return bytes;
  }

  /// Returns the size of the values that this revision replaced, in memory or not.
  long replacedBytes() {
    long bytes = 0;
    for (Event event : events) {
      bytes += event.previous().map(previous -> previous.value().length()).orElse(0);
    }
    return bytes;
  }

  private static Event withoutPrevious(Event event) {
    return switch (event) {
      case Event.Put put -> new Event.Put(put.entry(), Optional.empty());
      case Event.Deleted deleted -> new Event.Deleted(deleted.key(), Optional.empty());
    };
  }
}

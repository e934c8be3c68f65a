package io.binnacle.mvcc;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// The live entries of one revision in order of their keys. Immutable: revisions share most of
/// their nodes, and a reader needs no lock.
public final class EntryTree implements Iterable<Entry> {
  private static final EntryTree EMPTY =
      new EntryTree(PersistentTree.empty(Entry::key, Bytes::compareTo));

  private sealed interface Root {}

  private record Nodes(PersistentTree<Bytes, Entry> tree) implements Root {}

  /// Describes a tree by a later tree and the changes that led to it. Undoing these changes gives
  /// the entries.
  private record Derivation(EntryTree later, List<Event> changes) implements Root {}

  /// In an old tree, a [Derivation] may replace the nodes: the entries stay the same.
  private volatile Root root;

  private EntryTree(PersistentTree<Bytes, Entry> entries) {
    this.root = new Nodes(entries);
  }

  /// Drops the nodes of this tree, to free those that it does not share with others. From now on
  /// they are computed from a later tree whenever this one is read.
  ///
  /// @param changes what changed between this tree and `later`, in order
  void deriveFrom(EntryTree later, List<Event> changes) {
    if (this != EMPTY && later != this) {
      root = new Derivation(later, changes);
    }
  }

  private PersistentTree<Bytes, Entry> entries() {
    return switch (root) {
      case Nodes nodes -> nodes.tree();
      case Derivation(EntryTree later, List<Event> changes) -> {
        PersistentTree<Bytes, Entry> tree = later.entries();
        for (Event change : changes.reversed()) {
          Optional<Entry> previous = change.previous();
          tree = previous.isPresent() ? tree.with(previous.get()) : tree.without(change.key());
        }
        yield tree;
      }
    };
  }

  public static EntryTree empty() {
    return EMPTY;
  }

  /// Builds a tree from sorted entries, without searching for the position of each.
  ///
  /// @throws IllegalArgumentException if a key is not greater than the one before it
  public static EntryTree of(List<Entry> sorted) {
    for (int i = 1; i < sorted.size(); i++) {
      if (sorted.get(i - 1).key().compareTo(sorted.get(i).key()) >= 0) {
        throw new IllegalArgumentException(sorted.get(i).key() + " is out of order");
      }
    }
    return sorted.isEmpty() ? EMPTY : new EntryTree(EMPTY.entries().withOnly(sorted));
  }

  /// Returns a tree with the same entries for another timeline, in constant time. Two timelines
  /// must not share a tree, since each would derive it from its own later revisions.
  public EntryTree copy() {
    return new EntryTree(entries());
  }

  public int size() {
    return entries().size();
  }

  public Optional<Entry> get(Bytes key) {
    return entries().get(key);
  }

  public EntryTree with(Entry entry) {
    return new EntryTree(entries().with(entry));
  }

  public EntryTree without(Bytes key) {
    PersistentTree<Bytes, Entry> entries = entries();
    PersistentTree<Bytes, Entry> rest = entries.without(key);
    return rest == entries ? this : new EntryTree(rest);
  }

  /// Counts the keys in the range.
  public int count(KeyRange range) {
    PersistentTree<Bytes, Entry> entries = entries();
    int end = range.end().map(entries::rank).orElseGet(entries::size);
    return Math.max(0, end - entries.rank(range.start()));
  }

  /// Returns the range's entries in order.
  public Iterable<Entry> range(KeyRange range) {
    Optional<Bytes> end = range.end();
    return entries().range(range.start(), key -> end.isEmpty() || key.compareTo(end.get()) < 0);
  }

  @Override
  public Iterator<Entry> iterator() {
    return range(KeyRange.all()).iterator();
  }
}

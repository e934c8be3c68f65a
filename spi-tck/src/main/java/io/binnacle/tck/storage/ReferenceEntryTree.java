package io.binnacle.tck.storage;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The live entries of one revision in order of their keys: a weight-balanced search tree. Mostly
/// the same code as `EntryTree` in the module `mvcc`, on which this module cannot depend, since it
/// is published with `spi` alone.
///
/// Immutable. A change returns a new tree that shares all nodes except one path with the old one,
/// so that keeping every revision costs little and a reader needs no lock. Each node knows the size
/// of its subtree: counting a range takes two descents.
final class ReferenceEntryTree {
  private static final ReferenceEntryTree EMPTY = new ReferenceEntryTree(null);

  /// The maximum ratio between the weights of two sibling subtrees. This value and the next one are
  /// the only pair of integers with which rotations always restore the balance.
  private static final int MAX_WEIGHT_RATIO = 3;

  /// The ratio between the weights of the inner and the outer grandchild from which on a double
  /// rotation is needed instead of a single one.
  private static final int DOUBLE_ROTATION_RATIO = 2;

  private record Node(Entry entry, @Nullable Node left, @Nullable Node right, int size) {}

  private final @Nullable Node root;

  private ReferenceEntryTree(@Nullable Node root) {
    this.root = root;
  }

  static ReferenceEntryTree empty() {
    return EMPTY;
  }

  int size() {
    return size(root);
  }

  Optional<Entry> get(Bytes key) {
    Node node = root;
    while (node != null) {
      int order = key.compareTo(node.entry.key());
      if (order == 0) {
        return Optional.of(node.entry);
      }
      node = order < 0 ? node.left : node.right;
    }
    return Optional.empty();
  }

  ReferenceEntryTree with(Entry entry) {
    return new ReferenceEntryTree(put(root, entry));
  }

  ReferenceEntryTree without(Bytes key) {
    return get(key).isEmpty() ? this : new ReferenceEntryTree(remove(root, key));
  }

  /// Counts the keys in the range.
  int count(KeyRange range) {
    int end = range.end().map(this::rank).orElseGet(this::size);
    return Math.max(0, end - rank(range.start()));
  }

  /// Visits the range's entries in order until `visitor` returns false.
  void visit(KeyRange range, Predicate<Entry> visitor) {
    visit(root, range, visitor);
  }

  private int rank(Bytes key) {
    int rank = 0;
    Node node = root;
    while (node != null) {
      if (key.compareTo(node.entry.key()) <= 0) {
        node = node.left;
      } else {
        rank += size(node.left) + 1;
        node = node.right;
      }
    }
    return rank;
  }

  private static boolean visit(@Nullable Node node, KeyRange range, Predicate<Entry> visitor) {
    if (node == null) {
      return true;
    }
    Bytes key = node.entry.key();
    boolean started = key.compareTo(range.start()) >= 0;
    boolean ended = range.end().isPresent() && key.compareTo(range.end().get()) >= 0;
    if (started && !visit(node.left, range, visitor)) {
      return false;
    }
    if (ended) {
      return true;
    }
    return (!started || visitor.test(node.entry)) && visit(node.right, range, visitor);
  }

  private static Node put(@Nullable Node node, Entry entry) {
    if (node == null) {
      return node(entry, null, null);
    }
    int order = entry.key().compareTo(node.entry.key());
    if (order == 0) {
      return node(entry, node.left, node.right);
    }
    return order < 0
        ? balance(node.entry, put(node.left, entry), node.right)
        : balance(node.entry, node.left, put(node.right, entry));
  }

  private static @Nullable Node remove(@Nullable Node node, Bytes key) {
    if (node == null) {
      return null;
    }
    int order = key.compareTo(node.entry.key());
    if (order < 0) {
      return balance(node.entry, remove(node.left, key), node.right);
    }
    if (order > 0) {
      return balance(node.entry, node.left, remove(node.right, key));
    }
    if (node.left == null) {
      return node.right;
    }
    if (node.right == null) {
      return node.left;
    }
    Entry successor = first(node.right);
    return balance(successor, node.left, remove(node.right, successor.key()));
  }

  private static Entry first(Node node) {
    Node first = node;
    while (first.left != null) {
      first = first.left;
    }
    return first.entry;
  }

  private static Node balance(Entry entry, @Nullable Node left, @Nullable Node right) {
    if (left != null && weight(left) > MAX_WEIGHT_RATIO * weight(right)) {
      Node inner = left.right;
      return inner != null && weight(inner) >= DOUBLE_ROTATION_RATIO * weight(left.left)
          ? node(
              inner.entry, node(left.entry, left.left, inner.left), node(entry, inner.right, right))
          : node(left.entry, left.left, node(entry, inner, right));
    }
    if (right != null && weight(right) > MAX_WEIGHT_RATIO * weight(left)) {
      Node inner = right.left;
      return inner != null && weight(inner) >= DOUBLE_ROTATION_RATIO * weight(right.right)
          ? node(
              inner.entry,
              node(entry, left, inner.left),
              node(right.entry, inner.right, right.right))
          : node(right.entry, node(entry, left, inner), right.right);
    }
    return node(entry, left, right);
  }

  private static Node node(Entry entry, @Nullable Node left, @Nullable Node right) {
    return new Node(entry, left, right, size(left) + size(right) + 1);
  }

  private static int size(@Nullable Node node) {
    return node == null ? 0 : node.size;
  }

  private static int weight(@Nullable Node node) {
    return size(node) + 1;
  }
}

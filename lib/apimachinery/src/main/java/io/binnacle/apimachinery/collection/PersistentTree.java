package io.binnacle.apimachinery.collection;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Values in the order of their keys, as a weight-balanced search tree. Each value contains its
/// key, which keeps the nodes small.
///
/// Immutable. A change returns a new tree that shares all nodes except one path with the old one,
/// so a snapshot needs no copy and a reader no lock.
public final class PersistentTree<K, V> {
  /// The maximum ratio between the weights of two sibling subtrees. This value and the next one are
  /// the only pair of integers with which rotations always restore the balance.
  private static final int MAX_WEIGHT_RATIO = 3;

  /// The ratio between the weights of the inner and the outer grandchild from which on a double
  /// rotation is needed instead of a single one.
  private static final int DOUBLE_ROTATION_RATIO = 2;

  private final Order<K, V> order;
  private final @Nullable Node<V> root;

  private record Order<K, V>(Function<V, K> keyOf, Comparator<? super K> ofKeys) {}

  private record Node<V>(V value, @Nullable Node<V> left, @Nullable Node<V> right, int size) {}

  private PersistentTree(Order<K, V> order, @Nullable Node<V> root) {
    this.order = order;
    this.root = root;
  }

  public static <K, V> PersistentTree<K, V> empty(
      Function<V, K> keyOf, Comparator<? super K> comparator) {
    return new PersistentTree<>(new Order<>(keyOf, comparator), null);
  }

  /// Returns a tree of these values alone, whose keys must differ. Takes linear time if they are in
  /// order.
  public PersistentTree<K, V> withOnly(Collection<V> values) {
    List<V> sorted = new ArrayList<>(values);
    sorted.sort(Comparator.comparing(order.keyOf, order.ofKeys));
    return new PersistentTree<>(order, build(sorted, 0, sorted.size()));
  }

  private static <V> @Nullable Node<V> build(List<V> sorted, int from, int to) {
    if (from == to) {
      return null;
    }
    int middle = (from + to) >>> 1;
    return node(sorted.get(middle), build(sorted, from, middle), build(sorted, middle + 1, to));
  }

  /// Adds a value, or replaces the one with the same key.
  public PersistentTree<K, V> with(V value) {
    return new PersistentTree<>(order, put(root, keyOf(value), value));
  }

  /// Returns this instance if it lacks the key.
  public PersistentTree<K, V> without(K key) {
    return get(key).isEmpty() ? this : new PersistentTree<>(order, remove(root, key));
  }

  public int size() {
    return sizeOf(root);
  }

  public Optional<V> get(K key) {
    Node<V> node = root;
    while (node != null) {
      int side = compare(key, node);
      if (side == 0) {
        return Optional.of(node.value);
      }
      node = side < 0 ? node.left : node.right;
    }
    return Optional.empty();
  }

  /// Counts the keys before `key`, in logarithmic time.
  public int rank(K key) {
    int rank = 0;
    Node<V> node = root;
    while (node != null) {
      if (compare(key, node) <= 0) {
        node = node.left;
      } else {
        rank += weight(node.left);
        node = node.right;
      }
    }
    return rank;
  }

  /// Returns the values from `first` on, in order, for as long as their keys are in the range.
  public Iterable<V> range(K first, Predicate<K> isInRange) {
    return () -> new RangeIterator(first, isInRange);
  }

  private final class RangeIterator implements Iterator<V> {
    /// The nodes whose values and right subtrees are still to come, the next on top.
    private final Deque<Node<V>> ahead = new ArrayDeque<>();

    private final Predicate<K> isInRange;

    RangeIterator(K first, Predicate<K> isInRange) {
      this.isInRange = isInRange;
      Node<V> node = root;
      while (node != null) {
        if (compare(first, node) <= 0) {
          ahead.push(node);
          node = node.left;
        } else {
          node = node.right;
        }
      }
    }

    @Override
    public boolean hasNext() {
      return !ahead.isEmpty() && isInRange.test(keyOf(ahead.element().value));
    }

    @Override
    public V next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      Node<V> next = ahead.pop();
      for (Node<V> node = next.right; node != null; node = node.left) {
        ahead.push(node);
      }
      return next.value;
    }
  }

  private K keyOf(V value) {
    return order.keyOf.apply(value);
  }

  private int compare(K key, Node<V> node) {
    return order.ofKeys.compare(key, keyOf(node.value));
  }

  private Node<V> put(@Nullable Node<V> node, K key, V value) {
    if (node == null) {
      return node(value, null, null);
    }
    int side = compare(key, node);
    if (side == 0) {
      return node(value, node.left, node.right);
    }
    return side < 0
        ? balance(node.value, put(node.left, key, value), node.right)
        : balance(node.value, node.left, put(node.right, key, value));
  }

  private @Nullable Node<V> remove(@Nullable Node<V> node, K key) {
    if (node == null) {
      return null;
    }
    int side = compare(key, node);
    if (side != 0) {
      return side < 0
          ? balance(node.value, remove(node.left, key), node.right)
          : balance(node.value, node.left, remove(node.right, key));
    }
    if (node.left == null || node.right == null) {
      return node.left == null ? node.right : node.left;
    }
    Node<V> successor = node.right;
    while (successor.left != null) {
      successor = successor.left;
    }
    return balance(successor.value, node.left, remove(node.right, keyOf(successor.value)));
  }

  /// Joins two subtrees below a value, and rotates them if one has become too heavy.
  private static <V> Node<V> balance(V value, @Nullable Node<V> left, @Nullable Node<V> right) {
    if (left != null && weight(left) > MAX_WEIGHT_RATIO * weight(right)) {
      Node<V> inner = left.right;
      return inner != null && weight(inner) >= DOUBLE_ROTATION_RATIO * weight(left.left)
          ? node(
              inner.value, node(left.value, left.left, inner.left), node(value, inner.right, right))
          : node(left.value, left.left, node(value, inner, right));
    }
    if (right != null && weight(right) > MAX_WEIGHT_RATIO * weight(left)) {
      Node<V> inner = right.left;
      return inner != null && weight(inner) >= DOUBLE_ROTATION_RATIO * weight(right.right)
          ? node(
              inner.value,
              node(value, left, inner.left),
              node(right.value, inner.right, right.right))
          : node(right.value, node(value, left, inner), right.right);
    }
    return node(value, left, right);
  }

  private static <V> Node<V> node(V value, @Nullable Node<V> left, @Nullable Node<V> right) {
    return new Node<>(value, left, right, sizeOf(left) + sizeOf(right) + 1);
  }

  private static int sizeOf(@Nullable Node<?> node) {
    return node == null ? 0 : node.size;
  }

  private static int weight(@Nullable Node<?> node) {
    return sizeOf(node) + 1;
  }
}

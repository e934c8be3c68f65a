package io.binnacle.kernel.registry;

import io.binnacle.spi.model.ObjectKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An immutable map of a resource's objects in the order of the store, an AVL tree. A change
/// returns a new map, which shares the unchanged nodes with the old one, so that a snapshot needs
/// no copy. Thread-safe.
final class ImmutableSortedMap<V> {
  private final @Nullable Node<V> root;

  private ImmutableSortedMap(@Nullable Node<V> root) {
    this.root = root;
  }

  private record Node<V>(
      ObjectKey key,
      V value,
      @Nullable Node<V> left,
      @Nullable Node<V> right,
      int height,
      int size) {}

  static <V> ImmutableSortedMap<V> empty() {
    return new ImmutableSortedMap<>(null);
  }

  /// Builds a map of values with different keys. Takes linear time if they are in order.
  static <V> ImmutableSortedMap<V> of(List<V> values, Function<V, ObjectKey> keyOf) {
    List<V> sorted = new ArrayList<>(values);
    sorted.sort(Comparator.comparing(keyOf, StorageKeys::compare));
    return new ImmutableSortedMap<>(balancedTree(sorted, keyOf, 0, sorted.size()));
  }

  private static <V> @Nullable Node<V> balancedTree(
      List<V> sorted, Function<V, ObjectKey> keyOf, int from, int to) {
    if (from == to) {
      return null;
    }
    int middle = (from + to) >>> 1;
    return node(
        keyOf.apply(sorted.get(middle)),
        sorted.get(middle),
        balancedTree(sorted, keyOf, from, middle),
        balancedTree(sorted, keyOf, middle + 1, to));
  }

  int size() {
    return size(root);
  }

  Optional<V> get(ObjectKey key) {
    Node<V> node = root;
    while (node != null) {
      int order = StorageKeys.compare(key, node.key);
      if (order == 0) {
        return Optional.of(node.value);
      }
      node = order < 0 ? node.left : node.right;
    }
    return Optional.empty();
  }

  ImmutableSortedMap<V> with(ObjectKey key, V value) {
    return new ImmutableSortedMap<>(insert(root, key, value));
  }

  ImmutableSortedMap<V> without(ObjectKey key) {
    return get(key).isEmpty() ? this : new ImmutableSortedMap<>(remove(root, key));
  }

  /// How many keys lie before `key`.
  int rank(ObjectKey key) {
    int before = 0;
    Node<V> node = root;
    while (node != null) {
      if (StorageKeys.compare(key, node.key) <= 0) {
        node = node.left;
      } else {
        before += size(node.left) + 1;
        node = node.right;
      }
    }
    return before;
  }

  /// Returns the values of a namespace, or of all when it is empty, whose keys are not before
  /// `from`, in order of keys.
  Iterable<V> range(String namespace, ObjectKey from) {
    ObjectKey first = new ObjectKey(namespace, "");
    ObjectKey start = StorageKeys.compare(from, first) > 0 ? from : first;
    return () -> new RangeIterator<>(root, start, namespace);
  }

  private static int height(@Nullable Node<?> node) {
    return node == null ? 0 : node.height;
  }

  private static int size(@Nullable Node<?> node) {
    return node == null ? 0 : node.size;
  }

  private static <V> Node<V> node(
      ObjectKey key, V value, @Nullable Node<V> left, @Nullable Node<V> right) {
    return new Node<>(
        key,
        value,
        left,
        right,
        Math.max(height(left), height(right)) + 1,
        size(left) + size(right) + 1);
  }

  private static <V> Node<V> insert(@Nullable Node<V> node, ObjectKey key, V value) {
    if (node == null) {
      return node(key, value, null, null);
    }
    int order = StorageKeys.compare(key, node.key);
    if (order == 0) {
      return new Node<>(key, value, node.left, node.right, node.height, node.size);
    }
    return order < 0
        ? balanced(node.key, node.value, insert(node.left, key, value), node.right)
        : balanced(node.key, node.value, node.left, insert(node.right, key, value));
  }

  private static <V> @Nullable Node<V> remove(@Nullable Node<V> node, ObjectKey key) {
    if (node == null) {
      return null;
    }
    int order = StorageKeys.compare(key, node.key);
    if (order < 0) {
      return balanced(node.key, node.value, remove(node.left, key), node.right);
    }
    if (order > 0) {
      return balanced(node.key, node.value, node.left, remove(node.right, key));
    }
    if (node.left == null) {
      return node.right;
    }
    if (node.right == null) {
      return node.left;
    }
    Node<V> next = node.right;
    while (next.left != null) {
      next = next.left;
    }
    return balanced(next.key, next.value, node.left, remove(node.right, next.key));
  }

  private static <V> Node<V> balanced(
      ObjectKey key, V value, @Nullable Node<V> left, @Nullable Node<V> right) {
    int balance = height(left) - height(right);
    if (balance > 1 && left != null) {
      Node<V> inner = left.right;
      if (height(left.left) >= height(inner) || inner == null) {
        return node(left.key, left.value, left.left, node(key, value, inner, right));
      }
      return node(
          inner.key,
          inner.value,
          node(left.key, left.value, left.left, inner.left),
          node(key, value, inner.right, right));
    }
    if (balance < -1 && right != null) {
      Node<V> inner = right.left;
      if (height(right.right) >= height(inner) || inner == null) {
        return node(right.key, right.value, node(key, value, left, inner), right.right);
      }
      return node(
          inner.key,
          inner.value,
          node(key, value, left, inner.left),
          node(right.key, right.value, inner.right, right.right));
    }
    return node(key, value, left, right);
  }

  private static final class RangeIterator<V> implements Iterator<V> {
    private final Deque<Node<V>> ahead = new ArrayDeque<>();
    private final String namespace;

    RangeIterator(@Nullable Node<V> root, ObjectKey start, String namespace) {
      this.namespace = namespace;
      Node<V> node = root;
      while (node != null) {
        if (StorageKeys.compare(node.key, start) >= 0) {
          ahead.push(node);
          node = node.left;
        } else {
          node = node.right;
        }
      }
    }

    @Override
    public boolean hasNext() {
      Node<V> next = ahead.peek();
      return next != null && (namespace.isEmpty() || next.key.namespace().equals(namespace));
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
}

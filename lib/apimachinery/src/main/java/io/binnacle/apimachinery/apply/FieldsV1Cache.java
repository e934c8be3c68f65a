package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ObjectValue;
import org.jspecify.annotations.Nullable;

/// Caches field sets with their `FieldsV1` trees, in both directions. The pods of a template, and
/// most Events and Leases, have the same managed fields. They then share one tree, which is neither
/// built nor decoded again.
///
/// A hash decides the slot, and a new entry replaces the one in its slot. Thread-safe: after a
/// race, a set is only encoded or decoded once more.
final class FieldsV1Cache {
  /// The largest estimated heap size of a cached tree: about 200 fields.
  static final int MAX_HEAP_SIZE = 32 << 10;

  private static final int SLOTS = 256;

  private record Entry(FieldSet fields, ObjectValue tree) {}

  /// The results of encoding, also of the parts of sets.
  private static final @Nullable Entry[] BY_FIELDS = new Entry[SLOTS];

  /// Whole trees, by their identity.
  private static final @Nullable Entry[] BY_TREE = new Entry[SLOTS];

  private FieldsV1Cache() {}

  static @Nullable ObjectValue treeOf(FieldSet fields) {
    Entry entry = BY_FIELDS[slot(fields.encodingHash())];
    return entry != null && entry.fields.encodesLike(fields) ? entry.tree : null;
  }

  static void putEncoded(FieldSet fields, ObjectValue tree) {
    if (fields.encodedHeapSize() <= MAX_HEAP_SIZE) {
      BY_FIELDS[slot(fields.encodingHash())] = new Entry(fields, tree);
    }
  }

  static @Nullable FieldSet fieldsOf(ObjectValue tree) {
    Entry entry = BY_TREE[slot(System.identityHashCode(tree))];
    return entry != null && Values.identical(entry.tree, tree) ? entry.fields : null;
  }

  /// @param heapSize the estimated size of the tree
  static void putDecoded(ObjectValue tree, long heapSize, FieldSet fields) {
    // The fields can be much larger than the tree: they hold the JSON in its names as values.
    if (heapSize <= MAX_HEAP_SIZE
        && fieldsOf(tree) == null
        && fields.encodedHeapSize() <= MAX_HEAP_SIZE) {
      BY_TREE[slot(System.identityHashCode(tree))] = new Entry(fields, tree);
    }
  }

  private static int slot(int hash) {
    return (hash ^ (hash >>> 8) ^ (hash >>> 16)) & (SLOTS - 1);
  }
}

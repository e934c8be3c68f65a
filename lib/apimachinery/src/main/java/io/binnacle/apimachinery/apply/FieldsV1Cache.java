package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.cache.SlotTable;
import io.binnacle.spi.value.ObjectValue;
import org.jspecify.annotations.Nullable;

/// Caches field sets with their `FieldsV1` trees, in both directions. The pods of a template, and
/// most Events and Leases, have the same managed fields. They then share one tree, which is neither
/// built nor decoded again. Thread-safe.
final class FieldsV1Cache {
  /// The largest estimated heap size of a cached tree: about 200 fields.
  static final int MAX_HEAP_SIZE = 32 << 10;

  private static final int SLOTS = 256;

  private record Entry(FieldSet fields, ObjectValue tree) {}

  /// The results of encoding, also of the parts of sets.
  private static final SlotTable<Entry> BY_FIELDS = new SlotTable<>(SLOTS);

  /// Whole trees, by their identity.
  private static final SlotTable<Entry> BY_TREE = new SlotTable<>(SLOTS);

  private FieldsV1Cache() {}

  static @Nullable ObjectValue treeOf(FieldSet fields) {
    Entry entry = BY_FIELDS.candidate(fields.encodingHash());
    return entry != null && entry.fields.encodesLike(fields) ? entry.tree : null;
  }

  static void putEncoded(FieldSet fields, ObjectValue tree) {
    if (fields.encodedHeapSize() <= MAX_HEAP_SIZE) {
      BY_FIELDS.put(fields.encodingHash(), new Entry(fields, tree));
    }
  }

  static @Nullable FieldSet fieldsOf(ObjectValue tree) {
    Entry entry = BY_TREE.candidate(System.identityHashCode(tree));
    return entry != null && Values.identical(entry.tree, tree) ? entry.fields : null;
  }

  /// @param heapSize the estimated size of the tree
  static void putDecoded(ObjectValue tree, long heapSize, FieldSet fields) {
    // The fields can be much larger than the tree: they hold the JSON in its names as values.
    if (heapSize <= MAX_HEAP_SIZE
        && fieldsOf(tree) == null
        && fields.encodedHeapSize() <= MAX_HEAP_SIZE) {
      BY_TREE.put(System.identityHashCode(tree), new Entry(fields, tree));
    }
  }
}

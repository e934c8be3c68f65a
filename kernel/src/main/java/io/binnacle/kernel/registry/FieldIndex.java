package io.binnacle.kernel.registry;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.spi.model.ObjectKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The keys of a resource's objects by the value of one field. It has no objects, so that only a
/// change of that field changes it. Immutable.
final class FieldIndex {
  private static final PersistentTree<ObjectKey, ObjectKey> NO_KEYS =
      StorageKeys.emptyTree(key -> key);

  /// For resources without an indexed field, and for earlier revisions.
  static final FieldIndex NONE = of("");

  private final String path;
  private final PersistentTree<String, Group> byValue;

  private record Group(String value, PersistentTree<ObjectKey, ObjectKey> keys) {}

  private FieldIndex(String path, PersistentTree<String, Group> byValue) {
    this.path = path;
    this.byValue = byValue;
  }

  /// Returns an empty index.
  static FieldIndex of(String path) {
    return new FieldIndex(path, PersistentTree.empty(Group::value, String::compareTo));
  }

  /// Returns an index of the same field for these objects.
  FieldIndex rebuiltFor(List<ObjectVersion> objects) {
    if (path.isEmpty()) {
      return this;
    }
    Map<String, List<ObjectKey>> keys =
        objects.stream().collect(groupingBy(this::valueOf, mapping(ObjectVersion::key, toList())));
    FieldIndex index = of(path);
    for (Map.Entry<String, List<ObjectKey>> entry : keys.entrySet()) {
      index = index.with(entry.getKey(), NO_KEYS.withOnly(entry.getValue()));
    }
    return index;
  }

  /// Returns the index after a change of one object.
  FieldIndex changed(ObjectKey key, Optional<ObjectVersion> before, Optional<ObjectVersion> after) {
    if (path.isEmpty()) {
      return this;
    }
    Optional<String> from = before.map(this::valueOf);
    Optional<String> to = after.map(this::valueOf);
    if (from.equals(to)) {
      return this;
    }
    FieldIndex index = from.map(value -> with(value, keysOf(value).without(key))).orElse(this);
    return to.map(value -> index.with(value, keysOf(value).with(key))).orElse(index);
  }

  /// Returns the keys of the objects that a filter can select; empty if the index cannot tell.
  Optional<PersistentTree<ObjectKey, ObjectKey>> candidates(ObjectFilter filter) {
    return filter
        .indexedField()
        .filter(field -> field.path().equals(path))
        .map(field -> keysOf(field.value()));
  }

  private String valueOf(ObjectVersion object) {
    return object.selectorField(path).orElse("");
  }

  private PersistentTree<ObjectKey, ObjectKey> keysOf(String value) {
    return byValue.get(value).map(Group::keys).orElse(NO_KEYS);
  }

  private FieldIndex with(String value, PersistentTree<ObjectKey, ObjectKey> keys) {
    return new FieldIndex(
        path, keys.size() == 0 ? byValue.without(value) : byValue.with(new Group(value, keys)));
  }
}

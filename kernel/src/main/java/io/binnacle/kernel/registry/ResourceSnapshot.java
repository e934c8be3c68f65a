package io.binnacle.kernel.registry;

import io.binnacle.spi.model.ObjectKey;
import java.util.Optional;

/// All objects of a resource at one revision. Immutable.
public final class ResourceSnapshot {
  private final long revision;
  private final ImmutableSortedMap<ObjectVersion> objects;

  ResourceSnapshot(long revision, ImmutableSortedMap<ObjectVersion> objects) {
    this.revision = revision;
    this.objects = objects;
  }

  public long revision() {
    return revision;
  }

  /// The number of objects.
  public int size() {
    return objects.size();
  }

  /// The objects of a namespace, or of all namespaces when `namespace` is empty, in order of their
  /// keys.
  public Iterable<ObjectVersion> in(String namespace) {
    return after(namespace, "");
  }

  /// The objects of a namespace whose keys come after `key` (in the form of [ObjectKey#toString]).
  public Iterable<ObjectVersion> after(String namespace, String key) {
    return objects.range(namespace, firstAfter(key));
  }

  public Optional<ObjectVersion> get(ObjectKey key) {
    return objects.get(key);
  }

  /// Returns how many objects of the namespace come after `key`. The keys of a namespace end before
  /// `namespace + "0"`, since '0' follows '/' in order.
  public long countAfter(String namespace, String key) {
    int end =
        namespace.isEmpty() ? objects.size() : objects.rank(new ObjectKey("", namespace + "0"));
    ObjectKey start = key.isEmpty() ? new ObjectKey(namespace, "") : firstAfter(key);
    return (long) end - objects.rank(start);
  }

  /// No key contains a zero byte, so this is the smallest key after `key`.
  private static ObjectKey firstAfter(String key) {
    return StorageKeys.parse(key.isEmpty() ? "" : key + "\u0000");
  }
}

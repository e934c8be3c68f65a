package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.codec.JsonNameCache;
import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.util.function.Function;

/// The keys of objects in the store: kube-apiserver's layout, so that a copy of its data can be
/// read.
public final class StorageKeys {
  public static final String ROOT = "/registry/";
  static final KeyRange ALL_OBJECTS = KeyRange.prefix(Bytes.utf8(ROOT));

  private StorageKeys() {}

  /// The prefix of a resource's keys, with a slash at the end.
  static String prefix(ResourceDefinition resource) {
    return ROOT + resource.storagePath() + "/";
  }

  /// The part of a key below its prefix, which is also the object's key in the cache.
  static String relative(ObjectKey key) {
    return key.namespace().isEmpty() ? key.name() : key.namespace() + "/" + key.name();
  }

  /// Parses the part of a key below the prefix of its resource.
  public static ObjectKey parse(String relative) {
    int slash = relative.indexOf('/');
    return slash < 0
        ? new ObjectKey("", relative)
        : new ObjectKey(
            JsonNameCache.intern(relative.substring(0, slash)), relative.substring(slash + 1));
  }

  /// Returns an equal key that shares the text of its namespace with other keys. For keys that stay
  /// in memory.
  static ObjectKey sharingNamespace(ObjectKey key) {
    return new ObjectKey(JsonNameCache.intern(key.namespace()), key.name());
  }

  /// Compares two keys of a resource as the store orders them: by the whole text, so that the
  /// namespace `a-b` comes before `a`.
  static int compare(ObjectKey one, ObjectKey other) {
    String namespace = one.namespace();
    String otherNamespace = other.namespace();
    if (namespace.equals(otherNamespace)) {
      return one.name().compareTo(other.name());
    }
    boolean sameScope = !namespace.isEmpty() && !otherNamespace.isEmpty();
    if (sameScope
        && !namespace.startsWith(otherNamespace)
        && !otherNamespace.startsWith(namespace)) {
      return namespace.compareTo(otherNamespace);
    }
    return relative(one).compareTo(relative(other));
  }

  /// Returns an empty tree in the order of the store.
  static <V> PersistentTree<ObjectKey, V> emptyTree(Function<V, ObjectKey> keyOf) {
    return PersistentTree.empty(keyOf, StorageKeys::compare);
  }

  /// Returns the values of a namespace, or of all if it is empty, whose keys are not before `from`.
  static <V> Iterable<V> range(
      PersistentTree<ObjectKey, V> tree, String namespace, ObjectKey from) {
    ObjectKey first = new ObjectKey(namespace, "");
    return tree.range(
        compare(from, first) > 0 ? from : first,
        key -> namespace.isEmpty() || key.namespace().equals(namespace));
  }

  static Bytes key(ResourceDefinition resource, ObjectKey key) {
    return Bytes.utf8(prefix(resource) + relative(key));
  }
}

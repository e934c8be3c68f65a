package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.collection.PersistentTree;
import io.binnacle.spi.model.ObjectKey;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// All objects of a resource at one revision. Only reads that include an object that cannot be
/// decrypted fail. Immutable.
public final class ResourceSnapshot {
  static final PersistentTree<ObjectKey, ObjectVersion> NO_OBJECTS =
      StorageKeys.emptyTree(ObjectVersion::key);

  private final long revision;

  /// May have the last readable version of an object that is unreadable now.
  private final PersistentTree<ObjectKey, ObjectVersion> objects;

  private final FieldIndex index;
  private final PersistentTree<ObjectKey, UnreadableObject> unreadable;

  ResourceSnapshot(
      long revision,
      PersistentTree<ObjectKey, ObjectVersion> objects,
      FieldIndex index,
      PersistentTree<ObjectKey, UnreadableObject> unreadable) {
    this.revision = revision;
    this.unreadable = unreadable;
    this.objects = objects;
    this.index = index;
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
  ///
  /// @throws ApiException if one of them cannot be decrypted
  public Iterable<ObjectVersion> in(String namespace) {
    requireReadable(namespace, _ -> true);
    return readableAfter(namespace, "");
  }

  /// @throws ApiException if the filter may select an object that cannot be decrypted
  void requireReadable(String namespace, ObjectFilter filter) {
    Optional<UnreadableObject> first = unreadableAfter(namespace, "", filter).findFirst();
    if (first.isPresent()) {
      throw first.get().listError();
    }
  }

  /// The objects of a namespace that can be decrypted and whose keys come after `key` (in the form
  /// of [ObjectKey#toString]).
  public Iterable<ObjectVersion> readableAfter(String namespace, String key) {
    Iterable<ObjectVersion> all = StorageKeys.range(objects, namespace, firstAfter(key));
    return unreadable.size() == 0
        ? all
        : () ->
            StreamSupport.stream(all.spliterator(), /* parallel= */ false)
                .filter(object -> unreadable.get(object.key()).isEmpty())
                .iterator();
  }

  /// As [#readableAfter], but may leave out objects that the filter does not select.
  public Iterable<ObjectVersion> candidatesAfter(
      String namespace, String key, ObjectFilter filter) {
    Optional<PersistentTree<ObjectKey, ObjectKey>> indexed = index.candidates(filter);
    if (indexed.isEmpty()) {
      return readableAfter(namespace, key);
    }
    Iterable<ObjectKey> keys = StorageKeys.range(indexed.get(), namespace, firstAfter(key));
    return () ->
        StreamSupport.stream(keys.spliterator(), /* parallel= */ false)
            .filter(candidate -> unreadable.get(candidate).isEmpty())
            .map(candidate -> objects.get(candidate).orElseThrow())
            .iterator();
  }

  /// Returns the objects after `key` that cannot be decrypted and that the filter may select.
  public Stream<UnreadableObject> unreadableAfter(
      String namespace, String key, ObjectFilter filter) {
    return StreamSupport.stream(
            StorageKeys.range(unreadable, namespace, firstAfter(key)).spliterator(),
            /* parallel= */ false)
        .filter(object -> filter.maySelect(object.key()));
  }

  /// @throws ApiException if the object cannot be decrypted
  public Optional<ObjectVersion> get(ObjectKey key) {
    Optional<UnreadableObject> failed = unreadable.get(key);
    if (failed.isPresent()) {
      throw failed.get().listError();
    }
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

package io.binnacle.kernel.resource;

import java.util.List;

/// How the objects of a resource are stored and watched, where that differs between resources.
///
/// @param bypassesWatchCache whether kube-apiserver lists the resource from etcd instead of its
///   watch cache, and so honors `limit` at resourceVersion `0`
/// @param observedInPart whether observers get the readable objects while others cannot be
///   decrypted. Otherwise they wait: to most controllers a missing object is a reason to create,
///   detach or delete something.
/// @param indexedFields the fields whose text stays in memory with each object, so that selectors
///   need not parse it. Watchers are indexed by the first one. Equal for all versions of a resource
/// @param indexesLists whether lists find objects by the first of these fields without examining
///   all objects; it must always be a text then
public record StorageTraits(
    boolean bypassesWatchCache,
    boolean observedInPart,
    List<String> indexedFields,
    boolean indexesLists) {
  /// Every object in memory has room for this many fields.
  public static final int MAX_INDEXED_FIELDS = 2;

  /// The traits of most resources.
  public static final StorageTraits DEFAULT = new StorageTraits(false, false, List.of(), false);

  public StorageTraits {
    indexedFields = List.copyOf(indexedFields);
    if (indexedFields.size() > MAX_INDEXED_FIELDS || (indexesLists && indexedFields.isEmpty())) {
      throw new IllegalArgumentException("cannot index by the fields " + indexedFields);
    }
  }

  /// Returns the traits of short-lived objects, which are too many for kube-apiserver's cache.
  public static StorageTraits shortLived() {
    return new StorageTraits(true, false, List.of(), false);
  }

  /// Returns the traits of objects whose absence makes no observer destroy anything.
  public static StorageTraits observableInPart() {
    return new StorageTraits(false, true, List.of(), false);
  }

  /// Returns the traits of objects that many clients each list by one value of the first field.
  public static StorageTraits indexedBy(String... fields) {
    return new StorageTraits(false, false, List.of(fields), true);
  }

  /// Returns the traits of objects that are often selected by these fields, but need no index for
  /// lists.
  public static StorageTraits selectedBy(List<String> fields) {
    return new StorageTraits(false, false, fields, false);
  }

  /// Returns the fields by which watchers are indexed, the most selective first.
  public List<String> watcherIndexFields() {
    return indexedFields.isEmpty()
        ? List.of("metadata.name")
        : List.of("metadata.name", indexedFields.getFirst());
  }
}

package io.binnacle.kernel.resource;

import java.util.Optional;

/// How the objects of a resource are stored and watched, where that differs between resources.
///
/// @param bypassesWatchCache whether kube-apiserver lists the resource from etcd instead of its
///   watch cache, and so honors `limit` at resourceVersion `0`
/// @param observedInPart whether observers get the readable objects while others cannot be
///   decrypted. Otherwise they wait: to most controllers a missing object is a reason to create,
///   detach or delete something.
/// @param indexedField the field by which lists find objects without examining all of them
public record StorageTraits(
    boolean bypassesWatchCache, boolean observedInPart, Optional<String> indexedField) {
  /// The traits of most resources.
  public static final StorageTraits DEFAULT = new StorageTraits(false, false, Optional.empty());

  /// Returns the traits of short-lived objects, which are too many for kube-apiserver's cache.
  public static StorageTraits shortLived() {
    return new StorageTraits(true, false, Optional.empty());
  }

  /// Returns the traits of objects whose absence makes no observer destroy anything.
  public static StorageTraits observableInPart() {
    return new StorageTraits(false, true, Optional.empty());
  }

  /// Returns the traits of objects that many clients each list by one value of a field.
  ///
  /// @param field a text field by which watchers are indexed too
  public static StorageTraits indexedBy(String field) {
    return new StorageTraits(false, false, Optional.of(field));
  }
}

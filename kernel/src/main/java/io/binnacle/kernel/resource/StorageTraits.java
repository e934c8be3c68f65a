package io.binnacle.kernel.resource;

/// How the objects of a resource are stored and watched, where that differs between resources.
///
/// @param bypassesWatchCache whether kube-apiserver lists the resource from etcd instead of its
///   watch cache, and so honors `limit` at resourceVersion `0`
/// @param observedInPart whether observers get the readable objects while others cannot be
///   decrypted. Otherwise they wait: to most controllers a missing object is a reason to create,
///   detach or delete something.
public record StorageTraits(boolean bypassesWatchCache, boolean observedInPart) {
  /// The traits of most resources.
  public static final StorageTraits DEFAULT = new StorageTraits(false, false);

  /// Returns the traits of short-lived objects, which are too many for kube-apiserver's cache.
  public static StorageTraits shortLived() {
    return new StorageTraits(true, false);
  }

  /// Returns the traits of objects whose absence makes no observer destroy anything.
  public static StorageTraits observableInPart() {
    return new StorageTraits(false, true);
  }
}

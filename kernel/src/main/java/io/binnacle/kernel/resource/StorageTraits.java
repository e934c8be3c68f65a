package io.binnacle.kernel.resource;

import java.time.Duration;

/// How the objects of a resource are stored and watched, where that differs between resources.
///
/// @param timeToLive the time after its last write at which an object expires; zero for never
/// @param bypassesWatchCache whether kube-apiserver lists the resource from etcd instead of its
///   watch cache, and so honors `limit` at resourceVersion `0`
/// @param observedInPart whether observers get the readable objects while others cannot be
///   decrypted. Otherwise they wait: to most controllers a missing object is a reason to create,
///   detach or delete something.
public record StorageTraits(
    Duration timeToLive, boolean bypassesWatchCache, boolean observedInPart) {
  /// The traits of most resources.
  public static final StorageTraits DEFAULT = new StorageTraits(Duration.ZERO, false, false);

  /// Returns the traits of short-lived objects, which are too many for kube-apiserver's cache.
  public static StorageTraits expiringAfter(Duration timeToLive) {
    return new StorageTraits(timeToLive, true, false);
  }

  /// Returns the traits of objects whose absence makes no observer destroy anything.
  public static StorageTraits observableInPart() {
    return new StorageTraits(Duration.ZERO, false, true);
  }
}

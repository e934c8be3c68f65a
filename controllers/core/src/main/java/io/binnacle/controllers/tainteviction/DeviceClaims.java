package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.List;
import java.util.Optional;

/// Finds the ResourceClaims of pods, and the pods that use devices by them. Thread-safe.
final class DeviceClaims {
  private static final Indexer<ResourceClaim> POOLS =
      new Indexer<>(ResourceClaim.TYPE, DeviceClaims::poolsOf);

  private final TypedInformer<ResourceClaim> claims;
  private final TypedInformer.Index<ResourceClaim> byPool;

  /// @param claims the informer of the ResourceClaims
  DeviceClaims(TypedInformer<ResourceClaim> claims) {
    this.claims = claims;
    this.byPool = claims.index(POOLS);
  }

  private static List<String> poolsOf(ResourceClaim claim) {
    return ResourceClaims.results(claim).stream()
        .map(device -> pool(device.driver(), device.pool()))
        .toList();
  }

  static String pool(String driver, String pool) {
    return driver + "/" + pool;
  }

  /// Returns the pods that use devices of a pool.
  List<ObjectKey> usersOf(String pool) {
    return byPool.get(pool).stream().flatMap(claim -> usersOf(claim).stream()).toList();
  }

  /// Returns the pods that use a claim.
  static List<ObjectKey> usersOf(ResourceClaim claim) {
    return claim.status().reservedFor().stream()
        .filter(user -> user.resource().equals("pods"))
        .map(user -> new ObjectKey(claim.namespace(), user.name()))
        .toList();
  }

  /// Returns the claims that a pod uses.
  List<ResourceClaim> claimsOf(Pod pod) {
    return PodDeviceClaim.of(pod).stream()
        .flatMap(entry -> claimOf(pod, entry).stream())
        .filter(claim -> ResourceClaims.isReservedFor(claim, pod))
        .toList();
  }

  private Optional<ResourceClaim> claimOf(Pod pod, PodDeviceClaim entry) {
    return entry
        .claim()
        .flatMap(name -> claims.get(pod.namespace(), name))
        .filter(claim -> entry.template().isEmpty() || claim.isControlledBy(pod));
  }
}

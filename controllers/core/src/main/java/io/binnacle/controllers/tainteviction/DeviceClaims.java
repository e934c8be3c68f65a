package io.binnacle.controllers.tainteviction;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the ResourceClaims of pods, and the pods that use devices by them. Thread-safe.
final class DeviceClaims {
  private static final Indexer<ResourceClaim> POOLS =
      new Indexer<>(ResourceClaim.TYPE, DeviceClaims::poolsOf);

  private final TypedInformer<ResourceClaim> claims;
  private final TypedInformer.Index<ResourceClaim> byPool;

  /// Whether taints also evict the pods that use a device as an extended resource.
  private final boolean includesExtendedResources;

  /// @param claims the informer of the ResourceClaims
  DeviceClaims(TypedInformer<ResourceClaim> claims, KubernetesVersion version) {
    this.claims = claims;
    this.byPool = claims.index(POOLS);
    this.includesExtendedResources = VersionChange.DRA_EXTENDED_RESOURCE_EVICTION.isIn(version);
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

  /// Returns the pods that use a device which a rule selects.
  List<ObjectKey> usersOf(DeviceTaintRule rule) {
    return claims.list().stream()
        .filter(claim -> selected(rule, claim).findAny().isPresent())
        .flatMap(claim -> usersOf(claim).stream())
        .distinct()
        .toList();
  }

  /// Counts the allocated devices that a rule selects.
  long countAllocated(DeviceTaintRule rule) {
    return claims.list().stream().flatMap(claim -> selected(rule, claim)).count();
  }

  private static Stream<DeviceRequestAllocationResult> selected(
      DeviceTaintRule rule, ResourceClaim claim) {
    return ResourceClaims.results(claim).stream().filter(device -> selects(rule, device));
  }

  static boolean selects(DeviceTaintRule rule, DeviceRequestAllocationResult device) {
    return DeviceTaintRules.selects(rule, device.driver(), device.pool(), device.device());
  }

  /// Returns the devices that a pod uses; none until it has a node.
  List<DeviceRequestAllocationResult> devicesOf(Pod pod) {
    if (pod.spec().nodeName().isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            PodDeviceClaim.of(pod).stream().flatMap(entry -> claimOf(pod, entry).stream()),
            extendedClaimOf(pod).stream())
        .filter(claim -> ResourceClaims.isReservedFor(claim, pod))
        .flatMap(claim -> ResourceClaims.results(claim).stream())
        .toList();
  }

  private Optional<ResourceClaim> extendedClaimOf(Pod pod) {
    return pod.status()
        .extendedResourceClaimStatus()
        .toOptional()
        .filter(_ -> includesExtendedResources)
        .flatMap(status -> claims.get(pod.namespace(), status.resourceClaimName()))
        .filter(claim -> claim.isControlledBy(pod));
  }

  private Optional<ResourceClaim> claimOf(Pod pod, PodDeviceClaim entry) {
    return entry
        .claim()
        .flatMap(name -> claims.get(pod.namespace(), name))
        .filter(claim -> entry.template().isEmpty() || claim.isControlledBy(pod));
  }
}

package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a pod needs of devices.
///
/// @param claims the ResourceClaims in the pod's `spec.resourceClaims`. As in kube-scheduler, one
///   that is listed twice needs its devices twice, and its second reservation fails
/// @param extendedResources the names of DeviceClasses, by the requested resources they provide
/// @param leftover the claim for these resources from an attempt that did not bind the pod
record PodDevices(
    PodInfo pod,
    List<ResourceClaim> claims,
    Map<String, String> extendedResources,
    Optional<ResourceClaim> leftover) {

  /// @return empty until all claims exist, and while one is being deleted or is another pod's
  static Optional<PodDevices> of(PodInfo pod, DeviceInformers objects) {
    List<ResourceClaim> claims = new ArrayList<>();
    for (PodDeviceClaim entry : PodDeviceClaim.of(pod.object())) {
      if (entry.isUnneeded()) {
        continue;
      }
      Optional<ResourceClaim> claim =
          entry
              .claim()
              .flatMap(name -> objects.claims().get(new ObjectKey(pod.namespace(), name)))
              .filter(found -> !found.isBeingDeleted())
              .filter(found -> entry.template().isEmpty() || found.isControlledBy(pod.object()));
      if (claim.isEmpty()) {
        return Optional.empty();
      }
      claims.add(claim.get());
    }
    Map<String, String> extended = new HashMap<>();
    for (Map.Entry<String, Long> request : pod.requests().others().entrySet()) {
      if (request.getValue() > 0) {
        objects.classOf(request.getKey()).ifPresent(name -> extended.put(request.getKey(), name));
      }
    }
    return Optional.of(
        new PodDevices(
            pod,
            List.copyOf(claims),
            HashTables.copyOf(extended),
            extended.isEmpty() ? Optional.empty() : objects.extendedClaimOf(pod)));
  }

  boolean isEmpty() {
    return claims.isEmpty() && extendedResources.isEmpty();
  }

  List<ResourceClaim> allocated() {
    return claims.stream().filter(ResourceClaims::isAllocated).toList();
  }

  List<ResourceClaim> unallocated() {
    return claims.stream().filter(claim -> !ResourceClaims.isAllocated(claim)).toList();
  }

  /// Whether nodes can differ in which entries of `firstAvailable` they satisfy.
  boolean hasAlternatives() {
    return unallocated().stream()
        .flatMap(claim -> claim.spec().devices().requests().stream())
        .anyMatch(request -> !request.firstAvailable().isEmpty());
  }

  /// Returns the claim for the extended resources that no device plugin advertises on a node.
  Optional<ExtendedResourceClaim> extendedClaimOn(ParsedNode node) {
    Map<String, String> classes = new HashMap<>(extendedResources);
    classes.keySet().removeIf(resource -> node.allocatable().get(resource) > 0);
    return classes.isEmpty()
        ? Optional.empty()
        : Optional.of(ExtendedResourceClaim.of(pod.object(), classes))
            .filter(claim -> !claim.mappings().isEmpty());
  }
}

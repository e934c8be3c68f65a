package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.PodResourceClaim;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a pod needs of devices.
///
/// @param claims the ResourceClaims in the pod's `spec.resourceClaims`
/// @param extendedResources the names of DeviceClasses, by the requested resources they provide
/// @param leftover the claim for these resources from an attempt that did not bind the pod
record PodDevices(
    PodInfo pod,
    List<ObjectValue> claims,
    Map<String, String> extendedResources,
    Optional<ObjectValue> leftover) {

  /// @return empty until all claims exist, and while one is being deleted or is another pod's
  static Optional<PodDevices> of(PodInfo pod, DeviceInformers objects) {
    Map<String, ObjectValue> claims = new LinkedHashMap<>();
    for (PodResourceClaim entry : PodResourceClaim.of(pod.object())) {
      if (entry.isUnneeded()) {
        continue;
      }
      Optional<ObjectValue> claim =
          entry
              .claim()
              .flatMap(name -> objects.claims().get(new ObjectKey(pod.namespace(), name)))
              .filter(found -> !ObjectMeta.isBeingDeleted(found))
              .filter(
                  found ->
                      entry.template().isEmpty() || PodClaims.wasCreatedFor(pod.object(), found));
      if (claim.isEmpty()) {
        return Optional.empty();
      }
      claims.put(ObjectMeta.name(claim.get()), claim.get());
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
            List.copyOf(claims.values()),
            Map.copyOf(extended),
            extended.isEmpty() ? Optional.empty() : objects.extendedClaimOf(pod)));
  }

  boolean isEmpty() {
    return claims.isEmpty() && extendedResources.isEmpty();
  }

  List<ObjectValue> allocated() {
    return claims.stream().filter(ResourceClaims::isAllocated).toList();
  }

  List<ObjectValue> unallocated() {
    return claims.stream().filter(claim -> !ResourceClaims.isAllocated(claim)).toList();
  }

  /// Whether nodes can differ in which entries of `firstAvailable` they satisfy.
  boolean hasAlternatives() {
    return unallocated().stream()
        .flatMap(claim -> claim.objects("spec", "devices", "requests").stream())
        .anyMatch(request -> !request.items("firstAvailable").isEmpty());
  }

  /// Returns the claim for the extended resources that no device plugin advertises on a node.
  Optional<ExtendedResourceClaim> extendedClaimOn(Node node) {
    Map<String, String> classes = new HashMap<>(extendedResources);
    classes.keySet().removeIf(resource -> node.allocatable().get(resource) > 0);
    return classes.isEmpty()
        ? Optional.empty()
        : Optional.of(ExtendedResourceClaim.of(pod.object(), classes))
            .filter(claim -> !claim.mappings().isEmpty());
  }
}

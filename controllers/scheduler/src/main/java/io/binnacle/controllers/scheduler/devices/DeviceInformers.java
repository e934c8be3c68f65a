package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The ResourceClaims, ResourceSlices and DeviceClasses, indexed so that the cost of checking a
/// node does not depend on the devices of other nodes. Thread-safe.
///
/// @param slicesByNode has the slices that several nodes can use under an empty name
/// @param extendedClaimsByPod the claims for extended resources, by the uids of their pods
@SuppressWarnings("UnnecessaryLambda") // An informer identifies an index by its function instance.
record DeviceInformers(
    Informer claims,
    Informer classes,
    Informer.Index slicesByNode,
    Informer.Index slicesByPool,
    Informer.Index claimsByPool,
    Informer.Index extendedClaimsByPod,
    Informer.Index classesByResource) {
  private static final Function<ObjectValue, List<String>> NODE =
      slice -> List.of(slice.text("spec", "nodeName").orElse(""));
  private static final Function<ObjectValue, List<String>> POOL =
      slice -> List.of(ResourcePool.Id.ofSlice(slice).toString());
  private static final Function<ObjectValue, List<String>> ALLOCATED_POOLS =
      claim ->
          ResourceClaims.results(claim).stream()
              .map(result -> ResourcePool.Id.ofResult(result).toString())
              .distinct()
              .toList();
  private static final Function<ObjectValue, List<String>> POD =
      claim -> ExtendedResourceClaim.podUidOf(claim).stream().toList();
  private static final Function<ObjectValue, List<String>> RESOURCES =
      deviceClass ->
          Stream.concat(
                  Stream.of("deviceclass.resource.kubernetes.io/" + ObjectMeta.name(deviceClass)),
                  deviceClass.text("spec", "extendedResourceName").stream())
              .toList();

  static DeviceInformers of(Informer claims, Informer slices, Informer classes) {
    return new DeviceInformers(
        claims,
        classes,
        slices.index(NODE),
        slices.index(POOL),
        claims.index(ALLOCATED_POOLS),
        claims.index(POD),
        classes.index(RESOURCES));
  }

  Optional<ObjectValue> deviceClass(String name) {
    return classes.get(new ObjectKey("", name));
  }

  /// Returns the name of the DeviceClass that provides an extended resource. Of several, the newest
  /// wins, and then the first by name.
  Optional<String> classOf(String resource) {
    return classesByResource.get(resource).stream()
        .min(
            Comparator.comparing(
                    (ObjectValue found) -> ObjectMeta.created(found).orElse(Instant.EPOCH))
                .reversed()
                .thenComparing(ObjectMeta::name))
        .map(ObjectMeta::name);
  }

  /// Returns the claim that an earlier attempt created for the extended resources of a pod.
  Optional<ObjectValue> extendedClaimOf(PodInfo pod) {
    return extendedClaimsByPod.get(pod.uid()).stream()
        .filter(claim -> ObjectMeta.namespace(claim).equals(pod.namespace()))
        .findFirst();
  }
}

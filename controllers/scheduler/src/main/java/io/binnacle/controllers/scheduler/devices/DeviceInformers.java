package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.resource.v1.DeviceClass;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ResourceClaims, ResourceSlices and DeviceClasses, indexed so that the cost of checking a
/// node does not depend on the devices of other nodes. Thread-safe.
///
/// @param slicesByNode has the slices that several nodes can use under an empty name
/// @param extendedClaimsByPod the claims for extended resources, by the uids of their pods
record DeviceInformers(
    TypedInformer<ResourceClaim> claims,
    TypedInformer<DeviceClass> classes,
    DeviceTaintRules taintRules,
    TypedInformer.Index<ResourceSlice> slicesByNode,
    TypedInformer.Index<ResourceSlice> slicesByPool,
    TypedInformer.Index<ResourceClaim> claimsByPool,
    TypedInformer.Index<ResourceClaim> extendedClaimsByPod,
    TypedInformer.Index<DeviceClass> classesByResource,
    KubernetesFeatures features) {
  private static final Indexer<ResourceSlice> NODE =
      new Indexer<>(ResourceSlice.TYPE, slice -> List.of(slice.spec().nodeName().orElse("")));
  private static final Indexer<ResourceSlice> POOL =
      new Indexer<>(
          ResourceSlice.TYPE, slice -> List.of(ResourcePool.Id.ofSlice(slice).toString()));
  private static final Indexer<ResourceClaim> ALLOCATED_POOLS =
      new Indexer<>(
          ResourceClaim.TYPE,
          claim ->
              ResourceClaims.results(claim).stream()
                  .map(result -> ResourcePool.Id.ofResult(result).toString())
                  .distinct()
                  .toList());
  private static final Indexer<ResourceClaim> POD =
      new Indexer<>(
          ResourceClaim.TYPE, claim -> ExtendedResourceClaim.podUidOf(claim).stream().toList());
  private static final Indexer<DeviceClass> RESOURCES =
      new Indexer<>(
          DeviceClass.TYPE,
          deviceClass ->
              Stream.concat(
                      Stream.of("deviceclass.resource.kubernetes.io/" + deviceClass.name()),
                      deviceClass.spec().extendedResourceName().stream())
                  .toList());

  static DeviceInformers of(
      TypedInformer<ResourceClaim> claims,
      TypedInformer<ResourceSlice> slices,
      TypedInformer<DeviceClass> classes,
      DeviceTaintRules taintRules,
      KubernetesFeatures features) {
    return new DeviceInformers(
        claims,
        classes,
        taintRules,
        slices.index(NODE),
        slices.index(POOL),
        claims.index(ALLOCATED_POOLS),
        claims.index(POD),
        classes.index(RESOURCES),
        features);
  }

  Optional<DeviceClass> deviceClass(String name) {
    return classes.get("", name);
  }

  /// Returns the name of the DeviceClass that provides an extended resource. Of several, the newest
  /// wins, and then the first by name.
  Optional<String> classOf(String resource) {
    if (!FeatureGate.DRA_EXTENDED_RESOURCE.isEnabledIn(features)) {
      return Optional.empty();
    }
    return classesByResource.get(resource).stream()
        .min(
            Comparator.comparing(
                    (DeviceClass found) ->
                        found.metadata().creationTimestamp().orElse(Instant.EPOCH))
                .reversed()
                .thenComparing(DeviceClass::name))
        .map(DeviceClass::name);
  }

  /// Returns the claim that an earlier attempt created for the extended resources of a pod.
  Optional<ResourceClaim> extendedClaimOf(PodInfo pod) {
    return extendedClaimsByPod.get(pod.uid()).stream()
        .filter(claim -> claim.namespace().equals(pod.namespace()))
        .findFirst();
  }
}

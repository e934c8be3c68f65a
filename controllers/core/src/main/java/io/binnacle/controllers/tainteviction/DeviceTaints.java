package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.resource.v1.Device;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import io.binnacle.views.resource.v1.DeviceTaint;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The taints that drivers give to their devices. Thread-safe.
final class DeviceTaints {
  private static final Indexer<ResourceSlice> POOL =
      new Indexer<>(ResourceSlice.TYPE, DeviceTaints::poolsOf);

  private final TypedInformer.Index<ResourceSlice> slicesByPool;

  /// @param slices the informer of the ResourceSlices
  DeviceTaints(TypedInformer<ResourceSlice> slices) {
    this.slicesByPool = slices.index(POOL);
  }

  private static List<String> poolsOf(ResourceSlice slice) {
    return List.of(poolOf(slice));
  }

  static String poolOf(ResourceSlice slice) {
    return DeviceClaims.pool(slice.spec().driver(), slice.spec().pool().name());
  }

  /// Returns the parts of a ResourceSlice after whose change pods must be checked again: the
  /// generation of its pool and the devices with `NoExecute` taints.
  static List<Object> stateOf(ResourceSlice slice) {
    return List.of(
        generation(slice),
        slice.spec().devices().stream()
            .filter(device -> noExecuteTaints(device).findAny().isPresent())
            .toList());
  }

  private static long generation(ResourceSlice slice) {
    return slice.spec().pool().generation();
  }

  private static Stream<DeviceTaint> noExecuteTaints(Device device) {
    return device.taints().stream().filter(taint -> taint.effect().equals(Taint.NO_EXECUTE));
  }

  /// Returns when the pods that use a claim must be deleted; empty if they may stay.
  Optional<Instant> evictionOf(ResourceClaim claim) {
    return ResourceClaims.results(claim).stream()
        .flatMap(this::evictionsOf)
        .min(Instant::compareTo);
  }

  private Stream<Instant> evictionsOf(DeviceRequestAllocationResult allocated) {
    List<Toleration> tolerations =
        allocated.tolerations().stream()
            .map(toleration -> Toleration.parse(toleration.json()))
            .filter(toleration -> toleration.effect().equals(Taint.NO_EXECUTE))
            .toList();
    return taintsOf(allocated).flatMap(taint -> evictionOf(taint, tolerations).stream());
  }

  /// Returns the taints of a device. Only the slices of the newest generation of a pool count.
  private Stream<DeviceTaint> taintsOf(DeviceRequestAllocationResult allocated) {
    List<ResourceSlice> slices =
        slicesByPool.get(DeviceClaims.pool(allocated.driver(), allocated.pool()));
    long newest = slices.stream().mapToLong(DeviceTaints::generation).max().orElse(0);
    return slices.stream()
        .filter(slice -> generation(slice) == newest)
        .flatMap(slice -> slice.spec().devices().stream())
        .filter(device -> device.name().equals(allocated.device()))
        .limit(1)
        .flatMap(DeviceTaints::noExecuteTaints);
  }

  /// Returns when a taint evicts pods; empty if it is tolerated for ever. A limited toleration
  /// begins when the taint was added.
  static Optional<Instant> evictionOf(DeviceTaint taint, List<Toleration> tolerations) {
    List<Toleration> matching =
        tolerations.stream()
            .filter(toleration -> toleration.tolerates(Taint.parse(taint.json())))
            .toList();
    if (matching.stream().anyMatch(toleration -> toleration.duration().isEmpty())) {
      return Optional.empty();
    }
    Duration tolerated =
        matching.stream()
            .flatMap(toleration -> toleration.duration().stream())
            .min(Duration::compareTo)
            .filter(Duration::isPositive)
            .orElse(Duration.ZERO);
    return taint.timeAdded().map(added -> added.plus(tolerated));
  }
}

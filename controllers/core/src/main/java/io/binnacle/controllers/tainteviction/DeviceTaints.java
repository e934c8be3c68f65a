package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The taints that drivers give to their devices. Thread-safe.
final class DeviceTaints {
  private static final Function<ObjectValue, List<String>> POOL = DeviceTaints::poolsOf;

  private final Informer.Index slicesByPool;

  /// @param slices the informer of the ResourceSlices
  DeviceTaints(Informer slices) {
    this.slicesByPool = slices.index(POOL);
  }

  private static List<String> poolsOf(ObjectValue slice) {
    return List.of(poolOf(slice));
  }

  static String poolOf(ObjectValue slice) {
    return DeviceClaims.pool(slice.text("spec", "driver"), slice.text("spec", "pool", "name"));
  }

  /// Returns the parts of a ResourceSlice after whose change pods must be checked again: the
  /// generation of its pool and the devices with `NoExecute` taints.
  static List<Object> stateOf(ObjectValue slice) {
    return List.of(
        generation(slice),
        slice.objects("spec", "devices").stream()
            .filter(device -> noExecuteTaints(device).findAny().isPresent())
            .toList());
  }

  private static long generation(ObjectValue slice) {
    return slice.integer("spec", "pool", "generation").orElse(0L);
  }

  private static Stream<ObjectValue> noExecuteTaints(ObjectValue device) {
    return device.objects("taints").stream()
        .filter(taint -> taint.hasTextAt(Taint.NO_EXECUTE, "effect"));
  }

  /// Returns when the pods that use a claim must be deleted; empty if they may stay.
  Optional<Instant> evictionOf(ObjectValue claim) {
    return ResourceClaims.results(claim).stream()
        .flatMap(this::evictionsOf)
        .min(Instant::compareTo);
  }

  private Stream<Instant> evictionsOf(ObjectValue allocated) {
    List<Toleration> tolerations =
        allocated.objects("tolerations").stream()
            .map(Toleration::parse)
            .filter(toleration -> toleration.effect().equals(Taint.NO_EXECUTE))
            .toList();
    return taintsOf(allocated).flatMap(taint -> evictionOf(taint, tolerations).stream());
  }

  /// Returns the taints of a device. Only the slices of the newest generation of a pool count.
  private Stream<ObjectValue> taintsOf(ObjectValue allocated) {
    List<ObjectValue> slices =
        slicesByPool.get(DeviceClaims.pool(allocated.text("driver"), allocated.text("pool")));
    long newest = slices.stream().mapToLong(DeviceTaints::generation).max().orElse(0);
    return slices.stream()
        .filter(slice -> generation(slice) == newest)
        .flatMap(slice -> slice.objects("spec", "devices").stream())
        .filter(device -> device.text("name").equals(allocated.text("device")))
        .limit(1)
        .flatMap(DeviceTaints::noExecuteTaints);
  }

  /// Returns when a taint evicts pods; empty if it is tolerated for ever. A limited toleration
  /// begins when the taint was added.
  static Optional<Instant> evictionOf(ObjectValue taint, List<Toleration> tolerations) {
    List<Toleration> matching =
        tolerations.stream()
            .filter(toleration -> toleration.tolerates(Taint.parse(taint)))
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
    return Timestamps.parse(taint.text("timeAdded")).map(added -> added.plus(tolerated));
  }
}

package io.binnacle.controllers.tainteviction;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.resource.v1.Device;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import io.binnacle.views.resource.v1.DeviceTaint;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The taints of devices, from their drivers and from DeviceTaintRules. Thread-safe.
final class DeviceTaints {
  private static final Indexer<ResourceSlice> POOL =
      new Indexer<>(ResourceSlice.TYPE, DeviceTaints::poolsOf);

  private final TypedInformer<ResourceSlice> slices;
  private final TypedInformer.Index<ResourceSlice> slicesByPool;
  private final DeviceTaintRules rules;
  private final boolean allowsAnyEffect;

  /// When a pod must be deleted.
  ///
  /// @param rules those whose taints the pod does not tolerate for ever
  record Eviction(Instant due, List<DeviceTaintRule> rules) {}

  DeviceTaints(
      TypedInformer<ResourceSlice> slices, DeviceTaintRules rules, KubernetesFeatures features) {
    this.allowsAnyEffect = VersionChange.DRA_EMPTY_EFFECT_TOLERATES.isIn(features);
    this.slices = slices;
    this.slicesByPool = slices.index(POOL);
    this.rules = rules;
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

  /// Returns the eviction of a pod that uses devices; empty if it may stay.
  Optional<Eviction> evictionOf(List<DeviceRequestAllocationResult> devices) {
    List<Instant> times = new ArrayList<>();
    for (DeviceRequestAllocationResult device : devices) {
      taintsOf(device)
          .forEach(taint -> evictionOf(taint, tolerations(device)).ifPresent(times::add));
    }
    List<DeviceTaintRule> causes = new ArrayList<>();
    for (DeviceTaintRule rule : rules.list()) {
      if (evicts(rule)
          && times.addAll(
              devices.stream().flatMap(device -> evictionBy(rule, device).stream()).toList())) {
        causes.add(rule);
      }
    }
    return times.stream().min(Instant::compareTo).map(due -> new Eviction(due, causes));
  }

  static boolean evicts(DeviceTaintRule rule) {
    return rule.spec().taint().effect().equals(Taint.NO_EXECUTE);
  }

  /// Returns when a rule evicts the users of a device, provided that its effect is `NoExecute`.
  Optional<Instant> evictionBy(DeviceTaintRule rule, DeviceRequestAllocationResult device) {
    return DeviceClaims.selects(rule, device)
        ? evictionOf(rule.spec().taint().withEffect(Taint.NO_EXECUTE), tolerations(device))
        : Optional.empty();
  }

  private List<Toleration> tolerations(DeviceRequestAllocationResult allocated) {
    return allocated.tolerations().stream()
        .map(toleration -> Toleration.parse(toleration.json()))
        .filter(
            toleration ->
                toleration.effect().equals(Taint.NO_EXECUTE)
                    || (allowsAnyEffect && toleration.effect().isEmpty()))
        .toList();
  }

  /// Returns the taints that a driver gives to a device.
  private Stream<DeviceTaint> taintsOf(DeviceRequestAllocationResult allocated) {
    return currentSlices(DeviceClaims.pool(allocated.driver(), allocated.pool()))
        .flatMap(slice -> slice.spec().devices().stream())
        .filter(device -> device.name().equals(allocated.device()))
        .limit(1)
        .flatMap(DeviceTaints::noExecuteTaints);
  }

  /// Returns the slices of the newest generation of a pool. Only those count.
  private Stream<ResourceSlice> currentSlices(String pool) {
    List<ResourceSlice> all = slicesByPool.get(pool);
    long newest = all.stream().mapToLong(DeviceTaints::generation).max().orElse(0);
    return all.stream().filter(slice -> generation(slice) == newest);
  }

  /// Counts the devices in ResourceSlices that a rule selects.
  long countPublished(DeviceTaintRule rule) {
    return slices.list().stream()
        .map(DeviceTaints::poolOf)
        .distinct()
        .flatMap(this::currentSlices)
        .map(ResourceSlice::spec)
        .flatMap(
            spec ->
                spec.devices().stream()
                    .filter(
                        device ->
                            DeviceTaintRules.selects(
                                rule, spec.driver(), spec.pool().name(), device.name())))
        .count();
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

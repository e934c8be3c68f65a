package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.resource.v1.Counter;
import io.binnacle.views.resource.v1.CounterSet;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceSlice;
import io.binnacle.views.resource.v1.ResourceSliceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The newest generation of the ResourceSlices of a pool.
///
/// @param counterSets the counters that the devices share, by the names of their sets
/// @param reaches the nodes of each slice
record ResourcePool(
    Id id,
    State state,
    List<Device> devices,
    Map<String, ResourceList> counterSets,
    List<Device.Reach> reaches) {

  /// What identifies a pool in the cluster.
  record Id(String driver, String name) {
    static Id ofSlice(ResourceSlice slice) {
      return new Id(slice.spec().driver(), slice.spec().pool().name());
    }

    static Id ofResult(DeviceRequestAllocationResult result) {
      return new Id(result.driver(), result.pool());
    }

    @Override
    public String toString() {
      return driver + "/" + name;
    }
  }

  /// Whether devices can be allocated from a pool.
  enum State {
    USABLE,
    /// The driver is still writing slices.
    INCOMPLETE,
    /// The slices contradict each other, which the API server cannot check.
    INVALID
  }

  /// @param slices all ResourceSlices of the pool, sorted by name
  static ResourcePool of(
      Id id,
      List<ResourceSlice> slices,
      List<DeviceTaintRule> taintRules,
      KubernetesFeatures features) {
    long generation = slices.stream().mapToLong(ResourcePool::generation).max().orElse(0);
    List<ResourceSliceSpec> specs =
        slices.stream()
            .filter(slice -> generation(slice) == generation)
            .map(ResourceSlice::spec)
            .toList();
    List<DeviceTaintRule> rules =
        taintRules.stream()
            .filter(rule -> DeviceTaintRules.selectsPool(rule, id.driver(), id.name()))
            .toList();
    List<Device> declared = new ArrayList<>();
    Map<String, ResourceList> counterSets = new HashMap<>();
    for (int i = 0; i < specs.size(); i++) {
      // Until counter sets got their own slices, their names were local to a slice.
      String scope = VersionChange.DRA_SEPARATE_COUNTER_SLICES.isIn(features) ? "" : i + "/";
      declared.addAll(Device.allOf(id, specs.get(i), scope));
      for (CounterSet set : specs.get(i).sharedCounters()) {
        counterSets.put(scope + set.name(), amounts(set.counters()));
      }
    }
    List<Device> devices =
        declared.stream()
            .map(device -> rules.isEmpty() ? device : device.taintedBy(rules))
            .flatMap(device -> device.limitedTo(features).stream())
            .toList();
    boolean isComplete =
        specs.stream().allMatch(spec -> spec.pool().resourceSliceCount() == specs.size());
    boolean isValid =
        counterSets.size() == specs.stream().mapToInt(spec -> spec.sharedCounters().size()).sum()
            && devices.stream().map(Device::name).distinct().count() == devices.size()
            && devices.stream().allMatch(device -> hasCountersOf(device, counterSets));
    State ifComplete = isValid ? State.USABLE : State.INVALID;
    // Where an incomplete pool is used, it must be valid too.
    boolean isJudged =
        isComplete || (!isValid && !VersionChange.DRA_COMPLETE_POOLS_ONLY.isIn(features));
    return new ResourcePool(
        id,
        isJudged ? ifComplete : State.INCOMPLETE,
        devices,
        HashTables.copyOf(counterSets),
        specs.stream().map(Device.Reach::of).toList());
  }

  private static long generation(ResourceSlice slice) {
    return slice.spec().pool().generation();
  }

  private static boolean hasCountersOf(Device device, Map<String, ResourceList> counterSets) {
    return device.counters().entrySet().stream()
        .allMatch(
            consumed ->
                counterSets
                    .getOrDefault(consumed.getKey(), ResourceList.none())
                    .names()
                    .containsAll(consumed.getValue().names()));
  }

  /// Parses the `counters` of a counter set or of a device's consumption.
  static ResourceList amounts(Map<String, Counter> counters) {
    Map<String, Quantity> values = new HashMap<>();
    counters.forEach((name, counter) -> values.put(name, counter.value()));
    return ResourceList.of(values);
  }

  /// Returns the pool with only the devices that a node can use; empty if the pool is for other
  /// nodes. A pool without devices matters too, since its other slices may not be written yet.
  Optional<ResourcePool> on(ParsedNode node) {
    List<Device> reachable =
        devices.stream().filter(device -> device.reach().includes(node)).toList();
    return reachable.isEmpty() && reaches.stream().noneMatch(reach -> reach.includes(node))
        ? Optional.empty()
        : Optional.of(new ResourcePool(id, state, reachable, counterSets, reaches));
  }

  /// Returns the first name that two devices have.
  Optional<String> duplicateDevice() {
    Set<String> names = new HashSet<>();
    return devices.stream().map(Device::name).filter(name -> !names.add(name)).findFirst();
  }

  boolean hasBindingConditions() {
    return devices.stream().anyMatch(Device::hasBindingConditions);
  }
}

package io.binnacle.controllers.scheduler.devices;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What claims have allocated from a pool.
///
/// @param exclusive the names of the devices that belong to one claim
/// @param shared the consumed capacity of the devices that claims share, by device name
/// @param freeCounters what the allocated devices leave of each counter set
record PoolUsage(
    Set<String> exclusive,
    Map<String, ResourceList> shared,
    Map<String, ResourceList> freeCounters) {

  /// @param results the results of allocations, of any pools. A result may be listed twice: as
  ///   pending, and in its claim.
  static PoolUsage of(ResourcePool pool, List<DeviceRequestAllocationResult> results) {
    Set<String> exclusive = new HashSet<>();
    Map<String, ResourceList> shared = new HashMap<>();
    Set<List<String>> shares = new HashSet<>();
    for (DeviceRequestAllocationResult result : results) {
      if (result.adminAccess().orElse(false)
          || !ResourcePool.Id.ofResult(result).equals(pool.id())) {
        continue;
      }
      String device = result.device();
      Optional<String> share = result.shareID();
      if (share.isEmpty()) {
        exclusive.add(device);
      } else if (shares.add(List.of(device, share.get()))) {
        shared.merge(device, ResourceList.of(result.consumedCapacity()), ResourceList::plus);
      }
    }
    Map<String, ResourceList> free = new HashMap<>(pool.counterSets());
    for (Device device : pool.devices()) {
      if (exclusive.contains(device.name()) || shared.containsKey(device.name())) {
        device
            .counters()
            .forEach((set, used) -> free.computeIfPresent(set, (_, all) -> all.minusClamped(used)));
      }
    }
    return new PoolUsage(
        HashTables.setOf(exclusive), HashTables.copyOf(shared), HashTables.copyOf(free));
  }

  /// Whether a request without admin access cannot get a device.
  boolean isTaken(Device device) {
    return exclusive.contains(device.name()) || (!device.isShareable() && isShared(device));
  }

  boolean isShared(Device device) {
    return shared.containsKey(device.name());
  }

  ResourceList consumedCapacity(Device device) {
    return shared.getOrDefault(device.name(), ResourceList.none());
  }
}

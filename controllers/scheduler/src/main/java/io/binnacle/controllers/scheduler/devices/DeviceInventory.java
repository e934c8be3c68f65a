package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.views.resource.v1.AllocationResult;
import io.binnacle.views.resource.v1.DeviceRequestAllocationResult;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceClaim;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The pools and their usage during one attempt to schedule a pod. Reads each pool once, when a
/// node first needs it. Not thread-safe.
final class DeviceInventory {
  /// Devices that need no preparation come first; then the order is by name, as upstream's.
  private static final Comparator<ResourcePool> PREFERRED_FIRST =
      Comparator.comparing(ResourcePool::hasBindingConditions)
          .thenComparing(pool -> pool.id().driver())
          .thenComparing(pool -> pool.id().name());

  private final DeviceInformers objects;
  private final List<DeviceTaintRule> taintRules;
  private final Map<ResourcePool.Id, List<DeviceRequestAllocationResult>> pending;
  private final List<ResourcePool.Id> sharedPools;
  private final Map<ResourcePool.Id, ResourcePool> pools = new HashMap<>();
  private final Map<ResourcePool.Id, PoolUsage> usages = new HashMap<>();

  /// @param pending the allocations that are being written
  DeviceInventory(DeviceInformers objects, Collection<AllocationResult> pending) {
    this.objects = objects;
    this.taintRules = objects.taintRules().list();
    this.pending =
        pending.stream()
            .flatMap(allocation -> allocation.devices().results().stream())
            .collect(Collectors.groupingBy(ResourcePool.Id::ofResult));
    this.sharedPools = poolIds("").distinct().toList();
  }

  private Stream<ResourcePool.Id> poolIds(String nodeName) {
    return objects.slicesByNode().get(nodeName).stream().map(ResourcePool.Id::ofSlice);
  }

  /// Returns the pools of a node, each with only the devices that the node can use.
  List<ResourcePool> poolsOn(ParsedNode node) {
    return Stream.concat(poolIds(node.name()), sharedPools.stream())
        .distinct()
        .flatMap(id -> pool(id).on(node).stream())
        .sorted(PREFERRED_FIRST)
        .toList();
  }

  private ResourcePool pool(ResourcePool.Id id) {
    return pools.computeIfAbsent(
        id,
        _ ->
            ResourcePool.of(
                id, objects.slicesByPool().get(id.toString()), taintRules, objects.features()));
  }

  PoolUsage usage(ResourcePool.Id id) {
    return usages.computeIfAbsent(id, this::readUsage);
  }

  private PoolUsage readUsage(ResourcePool.Id id) {
    List<DeviceRequestAllocationResult> results =
        new ArrayList<>(pending.getOrDefault(id, List.of()));
    for (ResourceClaim claim : objects.claimsByPool().get(id.toString())) {
      results.addAll(ResourceClaims.results(claim));
    }
    return PoolUsage.of(pool(id), results);
  }
}

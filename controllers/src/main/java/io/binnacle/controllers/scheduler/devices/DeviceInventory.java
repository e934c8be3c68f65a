package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.pod.Node;
import io.binnacle.spi.value.ObjectValue;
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
  private static final Comparator<Pool> PREFERRED_FIRST =
      Comparator.comparing(Pool::hasBindingConditions)
          .thenComparing(pool -> pool.id().driver())
          .thenComparing(pool -> pool.id().name());

  private final DeviceObjects objects;
  private final Map<Pool.Id, List<ObjectValue>> pending;
  private final List<Pool.Id> sharedPools;
  private final Map<Pool.Id, Pool> pools = new HashMap<>();
  private final Map<Pool.Id, PoolUsage> usages = new HashMap<>();

  /// @param pending the allocations that are being written
  DeviceInventory(DeviceObjects objects, Collection<ObjectValue> pending) {
    this.objects = objects;
    this.pending =
        pending.stream()
            .flatMap(allocation -> allocation.objects("devices", "results").stream())
            .collect(Collectors.groupingBy(Pool.Id::ofResult));
    this.sharedPools = poolIds("").distinct().toList();
  }

  private Stream<Pool.Id> poolIds(String nodeName) {
    return objects.slicesByNode().get(nodeName).stream().map(Pool.Id::ofSlice);
  }

  /// Returns the pools of a node, each with only the devices that the node can use.
  List<Pool> poolsOn(Node node) {
    return Stream.concat(poolIds(node.name()), sharedPools.stream())
        .distinct()
        .map(id -> pool(id).on(node))
        .filter(pool -> !pool.devices().isEmpty())
        .sorted(PREFERRED_FIRST)
        .toList();
  }

  private Pool pool(Pool.Id id) {
    return pools.computeIfAbsent(id, _ -> Pool.of(id, objects.slicesByPool().get(id.toString())));
  }

  PoolUsage usage(Pool.Id id) {
    return usages.computeIfAbsent(id, this::readUsage);
  }

  private PoolUsage readUsage(Pool.Id id) {
    List<ObjectValue> results = new ArrayList<>(pending.getOrDefault(id, List.of()));
    for (ObjectValue claim : objects.claimsByPool().get(id.toString())) {
      results.addAll(ResourceClaims.results(claim));
    }
    return PoolUsage.of(pool(id), results);
  }
}

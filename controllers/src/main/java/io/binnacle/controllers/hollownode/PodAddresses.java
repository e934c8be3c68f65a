package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Assigns unique IP addresses to pods, as the network plugin of a node does. Thread-safe.
final class PodAddresses {
  private static final Function<ObjectValue, List<String>> POD_IP = PodAddresses::usedAddresses;

  private final AddressRange pool;
  private final Informer.Index podsByAddress;

  /// The assigned addresses by pod, which the informer may not have received yet.
  private final Map<ObjectKey, String> assigned = new HashMap<>();

  private final Map<String, ObjectKey> owners = new HashMap<>();

  /// The position of the last assigned address in each range. The search for a free one continues
  /// after it.
  private final Map<AddressRange, Long> lastPositions = new HashMap<>();

  /// @param pool the range for nodes without their own
  PodAddresses(AddressRange pool, Informer pods) {
    this.pool = pool;
    this.podsByAddress = pods.index(POD_IP);
  }

  private static List<String> usedAddresses(ObjectValue pod) {
    return Pods.hasEnded(pod) ? List.of() : pod.text("status", "podIP").stream().toList();
  }

  /// Returns the address of a pod. Assigns one if it has none.
  ///
  /// @return empty when all addresses of the node are taken
  synchronized Optional<String> assign(ObjectValue pod, ObjectValue node) {
    ObjectKey key = ObjectMeta.key(pod);
    String existing = assigned.get(key);
    if (existing != null) {
      return Optional.of(existing);
    }
    AddressRange range = node.text("spec", "podCIDR").flatMap(AddressRange::parse).orElse(pool);
    long start = lastPositions.getOrDefault(range, 1L);
    // The first two addresses are those of the network and of the bridge, the last is broadcast.
    long usable = range.size() - 3;
    for (long i = 0; i < usable; i++) {
      long position = 2 + (start - 1 + i) % usable;
      String address = range.address(position);
      if (!owners.containsKey(address) && podsByAddress.get(address).isEmpty()) {
        lastPositions.put(range, position);
        assigned.put(key, address);
        owners.put(address, key);
        return Optional.of(address);
      }
    }
    return Optional.empty();
  }

  /// Releases the address of a pod that has ended.
  synchronized void release(ObjectKey pod) {
    String address = assigned.remove(pod);
    if (address != null) {
      owners.remove(address);
    }
  }
}

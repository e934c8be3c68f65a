package io.binnacle.controllers.hollownode;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Assigns unique IP addresses to pods, as the network plugin of a node does. Thread-safe.
final class PodAddresses {
  private static final Indexer<Pod> POD_IP = new Indexer<>(Pod.TYPE, PodAddresses::usedAddresses);

  private static final int BLOCK = 256;

  private final List<AddressRange> pools;
  private final TypedInformer.Index<Pod> podsByAddress;

  /// The assigned addresses by pod, which the informer may not have received yet.
  private final Map<ObjectKey, List<String>> assigned = new HashMap<>();

  private final Set<String> taken = new HashSet<>();

  /// The position of the last assigned address in each range. The search for a free one continues
  /// after it.
  private final Map<AddressRange, Long> lastPositions = new HashMap<>();

  /// @param pools the ranges for nodes without their own
  PodAddresses(List<AddressRange> pools, TypedInformer<Pod> pods) {
    this.pools = pools;
    this.podsByAddress = pods.index(POD_IP);
  }

  /// Returns the addresses in a pod's status, the primary one first.
  static List<String> of(Pod pod) {
    Set<String> addresses = new LinkedHashSet<>();
    addresses.add(pod.status().podIP());
    pod.status().podIPs().forEach(each -> addresses.add(each.ip()));
    addresses.remove("");
    return List.copyOf(addresses);
  }

  private static List<String> usedAddresses(Pod pod) {
    return Pods.hasEnded(pod) ? List.of() : of(pod);
  }

  /// Returns the addresses of a pod, one from each range of its node. Assigns them if it has none.
  ///
  /// @return empty when all addresses of a range are taken
  synchronized List<String> assign(Pod pod, Node node) {
    ObjectKey key = pod.key();
    List<String> existing = assigned.get(key);
    if (existing != null) {
      return existing;
    }
    List<AddressRange> own =
        node.spec().podCIDRs().stream()
            .flatMap(range -> AddressRange.parse(range).stream())
            .toList();
    List<AddressRange> ranges = own.isEmpty() ? pools : own;
    List<String> addresses = ranges.stream().flatMap(range -> nextFree(range).stream()).toList();
    if (addresses.size() < ranges.size()) {
      return List.of();
    }
    assigned.put(key, addresses);
    taken.addAll(addresses);
    return addresses;
  }

  private Optional<String> nextFree(AddressRange range) {
    long start = lastPositions.computeIfAbsent(range, this::skipUsedBlocks);
    // The first two addresses are those of the network and of the bridge, the last is broadcast.
    long usable = range.size() - 3;
    for (long i = 0; i < usable; i++) {
      long position = 2 + (start - 1 + i) % usable;
      String address = range.address(position);
      if (!taken.contains(address) && podsByAddress.get(address).isEmpty()) {
        lastPositions.put(range, position);
        return Optional.of(address);
      }
    }
    return Optional.empty();
  }

  /// Finds roughly where an earlier controller has stopped, without a lookup for each pod.
  private long skipUsedBlocks(AddressRange range) {
    long position = 1;
    while (position + BLOCK < range.size() - 1
        && !podsByAddress.get(range.address(position + BLOCK)).isEmpty()) {
      position += BLOCK;
    }
    return position;
  }

  /// Releases the addresses of a pod that has ended.
  synchronized void release(ObjectKey pod) {
    List<String> addresses = assigned.remove(pod);
    if (addresses != null) {
      addresses.forEach(taken::remove);
    }
  }
}

package io.binnacle.controllers.scheduler.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The nodes by their names, and in the order in which they are tried: one of each zone in turn, so
/// that a sample of them has nodes of all zones. Not thread-safe.
final class OrderedNodes {
  private final Map<String, NodeInfo> byName = new LinkedHashMap<>();

  /// Empty when the order must be computed.
  private List<NodeInfo> ordered = List.of();

  private final Map<String, Integer> positions = new HashMap<>();

  Optional<NodeInfo> get(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  Collection<NodeInfo> all() {
    return byName.values();
  }

  NodeInfo at(int position) {
    if (ordered.isEmpty()) {
      order();
    }
    return ordered.get(position);
  }

  private void order() {
    Map<String, Deque<NodeInfo>> zones = new LinkedHashMap<>();
    for (NodeInfo info : byName.values()) {
      zones.computeIfAbsent(info.node().zone(), _ -> new ArrayDeque<>()).add(info);
    }
    ordered = new ArrayList<>(byName.size());
    while (ordered.size() < byName.size()) {
      for (Deque<NodeInfo> zone : zones.values()) {
        if (!zone.isEmpty()) {
          positions.put(zone.element().name(), ordered.size());
          ordered.add(zone.remove());
        }
      }
    }
  }

  /// Adds a node or replaces it.
  void put(NodeInfo info) {
    NodeInfo before = byName.put(info.name(), info);
    Integer position = positions.get(info.name());
    if (before != null && position != null && before.node().zone().equals(info.node().zone())) {
      ordered.set(position, info);
    } else {
      forgetOrder();
    }
  }

  Optional<NodeInfo> remove(String name) {
    forgetOrder();
    return Optional.ofNullable(byName.remove(name));
  }

  private void forgetOrder() {
    ordered = List.of();
    positions.clear();
  }
}

package io.binnacle.controllers.scheduler.cluster;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The nodes by their names, and their [NodeOrder]. Not thread-safe.
final class OrderedNodes {
  private final Map<String, NodeInfo> byName = new LinkedHashMap<>();

  /// Null when it must be computed.
  private @Nullable NodeOrder order;

  /// Increases with each change.
  private long generation = 1;

  Optional<NodeInfo> get(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  Collection<NodeInfo> all() {
    return byName.values();
  }

  NodeOrder order() {
    if (order == null) {
      order = new NodeOrder(byName.values(), ++generation);
    }
    return order;
  }

  /// Adds a node or replaces it.
  void put(NodeInfo info) {
    NodeInfo before = byName.put(info.name(), info);
    if (order != null && before != null && before.node().zone().equals(info.node().zone())) {
      order.replace(info, ++generation);
    } else {
      order = null;
    }
  }

  Optional<NodeInfo> remove(String name) {
    order = null;
    return Optional.ofNullable(byName.remove(name));
  }
}

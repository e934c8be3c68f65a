package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.controllers.common.node.ParsedNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The nodes in the order in which they are tried: one of each zone in turn, so that a sample of
/// them has nodes of all zones. Valid until a node is added, is removed or changes its zone. Not
/// thread-safe.
///
/// What a search reads of hundreds of nodes is kept in arrays by their positions. Following the
/// references of each node would take far longer than the computations.
public final class NodeOrder {
  /// The position of a node that does not exist.
  public static final int ABSENT = -1;

  private static final int MAX_TOPOLOGIES = 16;

  private final List<NodeInfo> nodes;
  private final long[] generations;
  private final Map<String, Integer> positions = new HashMap<>();
  private final Map<String, TopologyDomains> topologies = new LruMap<>(MAX_TOPOLOGIES);

  NodeOrder(Collection<NodeInfo> all, long generation) {
    Map<String, Deque<NodeInfo>> zones = new LinkedHashMap<>();
    for (NodeInfo info : all) {
      zones.computeIfAbsent(info.node().zone(), _ -> new ArrayDeque<>()).add(info);
    }
    nodes = new ArrayList<>(all.size());
    while (nodes.size() < all.size()) {
      for (Deque<NodeInfo> zone : zones.values()) {
        if (!zone.isEmpty()) {
          positions.put(zone.element().name(), nodes.size());
          nodes.add(zone.remove());
        }
      }
    }
    generations = new long[nodes.size()];
    Arrays.fill(generations, generation);
  }

  /// Replaces a node by a version in the same zone.
  void replace(NodeInfo info, long generation) {
    int position = positionOf(info.name());
    ParsedNode before = nodes.set(position, info).node();
    generations[position] = generation;
    if (!before.labels().json().equals(info.node().labels().json())) {
      topologies.keySet().removeIf(key -> !before.label(key).equals(info.node().label(key)));
    }
  }

  public int size() {
    return nodes.size();
  }

  public NodeInfo at(int position) {
    return nodes.get(position);
  }

  /// Returns a positive number that increases whenever the node at a position or its pods change,
  /// also from one order of a cluster to the next.
  public long generationAt(int position) {
    return generations[position];
  }

  /// Returns the position of a node, or [#ABSENT].
  public int positionOf(String name) {
    return positions.getOrDefault(name, ABSENT);
  }

  /// Returns the positions of those of some nodes that exist.
  public BitSet positionsOf(Collection<String> names) {
    BitSet found = new BitSet();
    for (String name : names) {
      int position = positionOf(name);
      if (position != ABSENT) {
        found.set(position);
      }
    }
    return found;
  }

  /// Returns the domains of a topology key.
  public TopologyDomains topology(String key) {
    return topologies.computeIfAbsent(key, _ -> TopologyDomains.of(nodes, key));
  }
}

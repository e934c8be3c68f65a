package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeOrder;
import io.binnacle.controllers.scheduler.cluster.TopologyDomains;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Numbers of pods by topology domain. Immutable.
///
/// @param counts the present numbers; shared and never changed
/// @param changes how the numbers change when pods are added or removed to try this out
record TopologyCounts(Map<Domain, Integer> counts, Map<Domain, Integer> changes) {

  /// The nodes that have the same value of a label.
  record Domain(String key, String value) {
    /// Returns the domain of a node; empty if the node does not have the label.
    static Optional<Domain> of(ParsedNode node, String key) {
      return node.label(key).map(value -> new Domain(key, value));
    }
  }

  static TopologyCounts of(Map<Domain, Integer> counts) {
    return new TopologyCounts(counts, Map.of());
  }

  /// Adds the numbers of nodes to their domains.
  static void add(
      Map<String, Integer> byNode, String key, Cluster cluster, Map<Domain, Integer> counts) {
    byNode.forEach(
        (name, count) ->
            cluster
                .node(name)
                .map(NodeInfo::node)
                .flatMap(node -> Domain.of(node, key))
                .ifPresent(domain -> counts.merge(domain, count, Integer::sum)));
  }

  TopologyCounts plus(ParsedNode node, String key, int change) {
    Optional<Domain> domain = Domain.of(node, key);
    if (domain.isEmpty()) {
      return this;
    }
    Map<Domain, Integer> changed = new HashMap<>(changes);
    changed.merge(domain.get(), change, Integer::sum);
    return new TopologyCounts(counts, changed);
  }

  int get(Domain domain) {
    return counts.getOrDefault(domain, 0) + changes.getOrDefault(domain, 0);
  }

  /// Whether the domain of a node has any pods.
  boolean has(ParsedNode node, String key) {
    return Domain.of(node, key).filter(domain -> get(domain) > 0).isPresent();
  }

  /// Adds the positions of the nodes whose domains may have pods.
  void addNodes(NodeOrder order, BitSet positions) {
    // The order keeps only a few topologies, and computing one takes a pass over all nodes.
    Map<String, TopologyDomains> topologies = new HashMap<>();
    for (Map<Domain, Integer> numbers : List.of(counts, changes)) {
      for (Domain domain : numbers.keySet()) {
        topologies
            .computeIfAbsent(domain.key(), order::topology)
            .addNodes(domain.value(), positions);
      }
    }
  }

  boolean isEmpty() {
    return counts.keySet().stream().allMatch(domain -> get(domain) <= 0)
        && changes.keySet().stream().allMatch(domain -> get(domain) <= 0);
  }
}

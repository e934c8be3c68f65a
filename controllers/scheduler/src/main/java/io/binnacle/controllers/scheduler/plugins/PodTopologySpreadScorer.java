package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.node.RequiredNodes;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Prefers nodes in domains with few pods of an application.
///
/// @param hasAllLabels whether nodes without the topology labels of all constraints are ignored
record PodTopologySpreadScorer(List<Part> parts, boolean hasAllLabels) implements NodeScorer {
  /// The score of a node that is in no domain.
  private static final long IGNORED = -1;

  /// One constraint.
  ///
  /// @param counts the numbers of pods by domain, or by node for the label of the host's name
  /// @param weight increases with the number of domains: the more there are, the fewer pods each of
  ///   them has
  record Part(SpreadConstraint constraint, Map<String, Integer> counts, double weight) {}

  static PodTopologySpreadScorer of(
      PodInfo pod,
      List<SpreadConstraint> constraints,
      boolean hasAllLabels,
      List<NodeInfo> nodes,
      Cluster cluster) {
    List<NodeInfo> counted =
        nodes.stream()
            .filter(
                info -> !hasAllLabels || SpreadConstraint.hasAllLabels(info.node(), constraints))
            .toList();
    RequiredNodes required = RequiredNodes.of(pod.object().spec());
    List<Part> parts = new ArrayList<>();
    for (SpreadConstraint constraint : constraints) {
      Map<String, Integer> byNode = constraint.podsByNode(cluster);
      if (constraint.topologyKey().equals(ParsedNode.HOSTNAME_LABEL)) {
        parts.add(new Part(constraint, byNode, Math.log(counted.size() + 2.0)));
        continue;
      }
      if (!hasAllLabels
          && counted.stream()
              .allMatch(info -> info.node().label(constraint.topologyKey()).isEmpty())) {
        continue; // No score would read the counts, which take a pass over the workload's nodes.
      }
      Set<String> domains = new HashSet<>();
      for (NodeInfo info : counted) {
        domains.add(info.node().label(constraint.topologyKey()).orElse(""));
      }
      Map<String, Integer> counts = new HashMap<>();
      byNode.forEach(
          (name, count) ->
              cluster
                  .node(name)
                  .map(NodeInfo::node)
                  .filter(node -> !hasAllLabels || SpreadConstraint.hasAllLabels(node, constraints))
                  .filter(node -> constraint.includes(node, pod, required))
                  .flatMap(node -> node.label(constraint.topologyKey()))
                  .ifPresent(domain -> counts.merge(domain, count, Integer::sum)));
      parts.add(new Part(constraint, counts, Math.log(domains.size() + 2.0)));
    }
    return new PodTopologySpreadScorer(List.copyOf(parts), hasAllLabels);
  }

  @Override
  public long score(NodeInfo node) {
    double score = 0;
    for (Part part : parts) {
      Optional<String> domain = node.node().label(part.constraint().topologyKey());
      if (domain.isPresent()) {
        boolean isByNode = part.constraint().topologyKey().equals(ParsedNode.HOSTNAME_LABEL);
        int count = part.counts().getOrDefault(isByNode ? node.name() : domain.get(), 0);
        score += count * part.weight() + part.constraint().maxSkew() - 1;
      } else if (hasAllLabels) {
        return IGNORED;
      }
    }
    return Math.round(score);
  }

  @Override
  public void normalize(long[] scores) {
    long min = Long.MAX_VALUE;
    long max = 0;
    for (long score : scores) {
      if (score != IGNORED) {
        min = Math.min(min, score);
        max = Math.max(max, score);
      }
    }
    for (int i = 0; i < scores.length; i++) {
      if (scores[i] == IGNORED) {
        scores[i] = 0;
      } else {
        scores[i] = max == 0 ? MAX_SCORE : MAX_SCORE * (max + min - scores[i]) / max;
      }
    }
  }
}

package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.node.RequiredNodes;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeOrder;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.cluster.TopologyDomains;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/// Prefers nodes in domains with few pods of an application.
///
/// Almost every pod has the default constraints, and each placement changes their scores. So the
/// scores are computed from the positions of the nodes, without reading the nodes themselves.
final class PodTopologySpreadScorer implements NodeScorer {
  /// The score of a node that is in no domain.
  private static final long IGNORED = -1;

  private final NodeOrder order;

  /// The topologies in which a node must have a domain, or else it is ignored.
  private final List<TopologyDomains> required = new ArrayList<>();

  private final List<Part> parts = new ArrayList<>();

  /// One constraint.
  ///
  /// @param podsNear returns the number of pods in the domain of the node at a position
  /// @param weight increases with the number of domains: the more there are, the fewer pods each of
  ///   them has
  private record Part(
      TopologyDomains topology, int maxSkew, IntUnaryOperator podsNear, double weight) {}

  /// @param hasAllLabels whether nodes without the topology labels of all constraints are ignored
  PodTopologySpreadScorer(
      KubernetesVersion version,
      PodInfo pod,
      List<SpreadConstraint> constraints,
      boolean hasAllLabels,
      NodeSample nodes,
      Cluster cluster) {
    this.order = nodes.order();
    if (hasAllLabels) {
      constraints.forEach(constraint -> required.add(order.topology(constraint.topologyKey())));
    }
    for (SpreadConstraint constraint : constraints) {
      TopologyDomains topology = order.topology(constraint.topologyKey());
      if (topology.size() == 0) {
        continue;
      }
      Map<String, Integer> byNode = constraint.podsByNode(cluster, version);
      boolean isByNode = constraint.topologyKey().equals(ParsedNode.HOSTNAME_LABEL);
      parts.add(
          new Part(
              topology,
              constraint.maxSkew(),
              isByNode
                  ? podsOnNode(byNode, nodes)
                  : podsInDomain(byNode, topology, constraint, pod),
              Math.log((isByNode ? countNodes(nodes) : countDomains(nodes, topology)) + 2.0)));
    }
  }

  private boolean isIgnored(int position) {
    for (int i = 0; i < required.size(); i++) {
      if (required.get(i).domainAt(position) == TopologyDomains.NONE) {
        return true;
      }
    }
    return false;
  }

  private int countNodes(NodeSample nodes) {
    int count = 0;
    for (int i = 0; i < nodes.size(); i++) {
      count += isIgnored(nodes.positionAt(i)) ? 0 : 1;
    }
    return count;
  }

  /// As in kube-scheduler, nodes without the label count as if its value were empty.
  private int countDomains(NodeSample nodes, TopologyDomains topology) {
    int empty = topology.domainOf("");
    int unlabeled = empty == TopologyDomains.NONE ? topology.size() : empty;
    BitSet domains = new BitSet();
    for (int i = 0; i < nodes.size(); i++) {
      if (!isIgnored(nodes.positionAt(i))) {
        int domain = topology.domainAt(nodes.positionAt(i));
        domains.set(domain == TopologyDomains.NONE ? unlabeled : domain);
      }
    }
    return domains.cardinality();
  }

  /// Looks up either the nodes with pods or those of the sample, whichever are fewer.
  private IntUnaryOperator podsOnNode(Map<String, Integer> byNode, NodeSample nodes) {
    if (byNode.size() > nodes.size()) {
      return position -> byNode.getOrDefault(order.at(position).name(), 0);
    }
    BitSet hosts = order.positionsOf(byNode.keySet());
    return position -> hosts.get(position) ? byNode.getOrDefault(order.at(position).name(), 0) : 0;
  }

  private IntUnaryOperator podsInDomain(
      Map<String, Integer> byNode,
      TopologyDomains topology,
      SpreadConstraint constraint,
      PodInfo pod) {
    RequiredNodes allowed = RequiredNodes.of(pod.object().spec());
    int[] counts = new int[topology.size()];
    byNode.forEach(
        (name, count) -> {
          int position = order.positionOf(name);
          if (position != NodeOrder.ABSENT
              && topology.domainAt(position) != TopologyDomains.NONE
              && !isIgnored(position)
              && constraint.includes(order.at(position).node(), pod, allowed)) {
            counts[topology.domainAt(position)] += count;
          }
        });
    return position -> counts[topology.domainAt(position)];
  }

  @Override
  public long score(NodeInfo node) {
    return scoreAt(order.positionOf(node.name()));
  }

  @Override
  public long score(NodeSample nodes, int index) {
    return scoreAt(nodes.positionAt(index));
  }

  private long scoreAt(int position) {
    if (isIgnored(position)) {
      return IGNORED;
    }
    double score = 0;
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      if (part.topology().domainAt(position) != TopologyDomains.NONE) {
        score += part.podsNear().applyAsInt(position) * part.weight() + part.maxSkew() - 1;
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

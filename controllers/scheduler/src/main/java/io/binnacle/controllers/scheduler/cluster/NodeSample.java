package io.binnacle.controllers.scheduler.cluster;

import java.util.AbstractList;
import java.util.List;

/// The nodes that a search compares, with their positions in the [NodeOrder]. Valid until the
/// cluster changes.
public final class NodeSample extends AbstractList<NodeInfo> {
  private final NodeOrder order;
  private final int[] positions;

  /// @param positions must not be changed afterward
  public NodeSample(NodeOrder order, int[] positions) {
    this.order = order;
    this.positions = positions;
  }

  /// @param nodes nodes of the cluster
  public static NodeSample of(List<NodeInfo> nodes, Cluster cluster) {
    NodeOrder order = cluster.order();
    return new NodeSample(
        order, nodes.stream().mapToInt(node -> order.positionOf(node.name())).toArray());
  }

  public NodeOrder order() {
    return order;
  }

  public int positionAt(int index) {
    return positions[index];
  }

  @Override
  public NodeInfo get(int index) {
    return order.at(positions[index]);
  }

  @Override
  public int size() {
    return positions.length;
  }
}

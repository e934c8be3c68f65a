package io.binnacle.controllers.common.node;

import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import java.util.List;
import java.util.Optional;

/// Finds the nodes that a real kubelet has registered, so that simulations can step aside.
/// Thread-safe.
public final class RealNodes {
  private static final String REAL = "real";
  private static final Indexer<Node> IF_REAL = new Indexer<>(Node.TYPE, RealNodes::keyIfReal);

  private final TypedInformer.Index<Node> index;

  public RealNodes(TypedInformer<Node> nodes) {
    this.index = nodes.index(IF_REAL);
  }

  /// Returns the name of a real node, if the cluster has one.
  public Optional<String> any() {
    return index.get(REAL).stream().findFirst().map(Node::name);
  }

  private static List<String> keyIfReal(Node node) {
    return HollowNodes.hasRealKubelet(node) ? List.of(REAL) : List.of();
  }
}

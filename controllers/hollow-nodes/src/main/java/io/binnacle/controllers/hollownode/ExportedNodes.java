package io.binnacle.controllers.hollownode;

import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import java.util.List;

/// Finds the Nodes that `--manifests` has loaded from the dump of another cluster. They take the
/// place of the default hollow node, on which DaemonSets and the scheduler would start Pods that
/// the original cluster does not have. Thread-safe.
final class ExportedNodes {
  private static final String INDEX_KEY = "exported";
  private static final Indexer<Node> IF_EXPORTED =
      new Indexer<>(Node.TYPE, ExportedNodes::keyIfExported);

  private final TypedInformer.Index<Node> index;

  ExportedNodes(TypedInformer<Node> nodes) {
    this.index = nodes.index(IF_EXPORTED);
  }

  boolean exist() {
    return !index.get(INDEX_KEY).isEmpty();
  }

  private static List<String> keyIfExported(Node node) {
    return HollowNodes.isExported(node.json()) ? List.of(INDEX_KEY) : List.of();
  }
}

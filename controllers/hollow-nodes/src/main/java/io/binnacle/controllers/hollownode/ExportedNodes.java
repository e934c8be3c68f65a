package io.binnacle.controllers.hollownode;

import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.function.Function;

/// Finds the Nodes that `--manifests` has loaded from the dump of another cluster. They take the
/// place of the default hollow node, on which DaemonSets and the scheduler would start Pods that
/// the original cluster does not have. Thread-safe.
final class ExportedNodes {
  private static final String INDEX_KEY = "exported";
  private static final Function<ObjectValue, List<String>> IF_EXPORTED =
      ExportedNodes::keyIfExported;

  private final Informer.Index index;

  ExportedNodes(Informer nodes) {
    this.index = nodes.index(IF_EXPORTED);
  }

  boolean exist() {
    return !index.get(INDEX_KEY).isEmpty();
  }

  private static List<String> keyIfExported(ObjectValue node) {
    return HollowNodes.isExported(node) ? List.of(INDEX_KEY) : List.of();
  }
}

package io.binnacle.controllers.pod;

import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.function.Function;

/// Finds the pods that are assigned to a node. All controllers share its index.
public final class PodsByNode {
  private static final Function<ObjectValue, List<String>> NODE = PodsByNode::nodeOf;

  private final Informer.Index index;

  /// @param pods the informer of the pods
  public PodsByNode(Informer pods) {
    this.index = pods.index(NODE);
  }

  private static List<String> nodeOf(ObjectValue pod) {
    String node = Pods.node(pod);
    return node.isEmpty() ? List.of() : List.of(node);
  }

  public List<ObjectValue> on(String node) {
    return index.get(node);
  }
}

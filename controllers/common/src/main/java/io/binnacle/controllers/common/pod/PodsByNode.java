package io.binnacle.controllers.common.pod;

import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.util.List;

/// Finds the pods that are assigned to a node. All controllers share its index.
public final class PodsByNode {
  private static final Indexer<Pod> NODE = new Indexer<>(Pod.TYPE, PodsByNode::nodeOf);

  private final TypedInformer.Index<Pod> index;

  public PodsByNode(TypedInformer<Pod> pods) {
    this.index = pods.index(NODE);
  }

  private static List<String> nodeOf(Pod pod) {
    String node = pod.spec().nodeName();
    return node.isEmpty() ? List.of() : List.of(node);
  }

  public List<Pod> on(String node) {
    return index.get(node);
  }
}

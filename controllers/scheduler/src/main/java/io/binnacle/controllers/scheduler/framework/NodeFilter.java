package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.Optional;

/// One plugin's check whether a certain pod can run on a node. Immutable.
@FunctionalInterface
public interface NodeFilter {
  /// @return empty if the pod can run there
  Optional<Rejection> check(NodeInfo node);

  /// Returns the filter for the case that another pod is added to a node.
  ///
  /// @param node the node without the pod
  default NodeFilter withPod(PodInfo other, NodeInfo node) {
    return this;
  }

  /// Returns the filter for the case that another pod is removed from a node.
  ///
  /// @param node the node with the pod
  default NodeFilter withoutPod(PodInfo other, NodeInfo node) {
    return this;
  }
}

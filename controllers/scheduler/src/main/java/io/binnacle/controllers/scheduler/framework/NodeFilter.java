package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeOrder;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.BitSet;
import java.util.Optional;

/// One plugin's check whether a certain pod can run on a node. Immutable.
@FunctionalInterface
public interface NodeFilter {
  /// @return empty if the pod can run there
  Optional<Rejection> check(NodeInfo node);

  /// A filter whose result depends on nothing but its own value and the [NodeInfo]. The results of
  /// equal filters are cached, so it must be a record of the constraints that it checks, and must
  /// not hold the pod.
  interface Local extends NodeFilter {}

  /// Returns the positions of the only nodes that [#check] may reject; empty if it may reject any.
  default Optional<BitSet> mayReject(NodeOrder order) {
    return Optional.empty();
  }

  /// Whether several threads may call the filter at once.
  default boolean isThreadSafe() {
    return true;
  }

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

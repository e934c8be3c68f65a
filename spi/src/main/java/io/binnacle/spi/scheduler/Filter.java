package io.binnacle.spi.scheduler;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Checks nodes for one pod. Must be immutable.
///
/// For preemption, and for pods that are nominated to a node, the scheduler also checks nodes with
/// pods removed or added. A filter that reads only the [NodeInfo] that it is given needs no more
/// code for that. A filter with state about other pods, such as a count per zone, overrides
/// [#addPod] and [#removePod].
@FunctionalInterface
public interface Filter {
  /// Returns why the pod cannot run on a node; empty if it can.
  Optional<Rejection> filter(NodeInfo node) throws SpiException;

  /// Returns the filter for the case that another pod also runs on a node.
  ///
  /// @param node the node without that pod
  default Filter addPod(ObjectValue other, NodeInfo node) throws SpiException {
    return this;
  }

  /// Returns the filter for the case that another pod is removed from a node.
  ///
  /// @param node the node with that pod
  default Filter removePod(ObjectValue other, NodeInfo node) throws SpiException {
    return this;
  }
}

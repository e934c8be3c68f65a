package io.binnacle.controllers.daemonset;

import io.binnacle.views.core.v1.Pod;
import java.util.List;

/// The pods of a DaemonSet to create and to delete.
///
/// @param nodes the nodes that need a new pod
/// @param surplus the pods to delete
record PodPlan(List<String> nodes, List<Pod> surplus) {
  PodPlan {
    nodes = List.copyOf(nodes);
    surplus = List.copyOf(surplus);
  }

  boolean isEmpty() {
    return nodes.isEmpty() && surplus.isEmpty();
  }
}

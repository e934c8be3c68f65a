package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Checks whether a pod could run on a node, also after other pods are added to the node or removed
/// from it.
///
/// @param pod the pod that waits
public record Trial(PodInfo pod, NodeInfo node, Filters filters) {

  /// Adds another pod to the node.
  public Trial with(PodInfo other) {
    return new Trial(pod, node.with(other), filters.withPod(other, node));
  }

  /// Removes another pod from the node.
  public Trial without(PodInfo other) {
    return new Trial(pod, node.without(other), filters.withoutPod(other, node));
  }

  /// Adds an assigned pod to its own node again, which need not be the node of this trial.
  public Trial withAssigned(PodInfo other, Cluster cluster) {
    if (other.node().equals(node.name())) {
      return with(other);
    }
    return cluster
        .node(other.node())
        .map(host -> new Trial(pod, node, filters.withPod(other, host.without(other))))
        .orElse(this);
  }

  /// Removes an assigned pod from its own node, which need not be the node of this trial.
  public Trial withoutAssigned(PodInfo other, Cluster cluster) {
    if (other.node().equals(node.name())) {
      return without(other);
    }
    return cluster
        .node(other.node())
        .map(host -> new Trial(pod, node, filters.withoutPod(other, host)))
        .orElse(this);
  }

  public Optional<Rejection> check(Cluster cluster) {
    return check(cluster, new HashSet<>());
  }

  /// Returns why the pod cannot run on the node. It must fit both with and without the pods that
  /// have this nominated node and at least the same priority.
  ///
  /// @param plugins receives the name of the plugin that has rejected the node
  Optional<Rejection> check(Cluster cluster, Set<String> plugins) {
    Trial withNominated = this;
    boolean hasNominated = false;
    for (PodInfo nominated : cluster.nominations().on(node.name())) {
      if (nominated.priority() >= pod.priority() && !nominated.isSame(pod)) {
        withNominated = withNominated.with(nominated);
        hasNominated = true;
      }
    }
    Optional<Rejection> rejection = withNominated.filters.check(withNominated.node, plugins);
    return rejection.isPresent() || !hasNominated ? rejection : filters.check(node, plugins);
  }
}

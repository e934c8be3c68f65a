package io.binnacle.spi.scheduler;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Excludes the nodes on which a pod cannot run.
public non-sealed interface FilterPlugin extends SchedulerPlugin {
  /// Computes what the plugin needs to know about a pod, once for each attempt to schedule it.
  ///
  /// @param nodes all nodes; a view that is valid only during this call
  /// @return the filter, which holds that state; empty if the plugin accepts every node
  Optional<Filter> preFilter(ObjectValue pod, List<NodeInfo> nodes) throws SpiException;

  /// Whether to retry a pod for which this plugin has rejected a node (a queueing hint). Return
  /// true if in doubt: otherwise the pod waits for its periodic retry, up to five minutes. An
  /// exception counts as true.
  ///
  /// The scheduler reports changes of nodes (except heartbeats), of pods on nodes, of the waiting
  /// pod's labels, annotations and spec, of namespaces, of storage and device objects, and of
  /// [#watchedResources]. It calls this method for each change and each rejected pod, so keep it
  /// fast.
  default boolean mayBeSchedulableAfter(ObjectValue pod, ClusterEvent event) {
    return true;
  }

  /// Returns further resources on which the filter depends, such as custom resources
  /// (`EventsToRegister` in Kubernetes). Called once.
  default List<GroupVersionResource> watchedResources() {
    return List.of();
  }
}

package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.Optional;

/// A plugin that excludes or scores nodes for a pod. Called by one thread at a time; must not
/// block.
public interface SchedulingPlugin {
  /// The name in a KubeSchedulerConfiguration.
  String name();

  /// Whether a pod is not to be tried yet. Nothing is written then, not even that it is
  /// unschedulable (`PreEnqueue` in upstream).
  default boolean gates(PodInfo pod) {
    return false;
  }

  /// Returns the filter for a pod (`PreFilter` and `Filter` in upstream).
  default PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    return PreFilterResult.skip();
  }

  /// Returns the scores of nodes for a pod; empty if they are equal for this plugin (`PreScore` and
  /// `Score` in upstream).
  ///
  /// @param nodes those on which the pod can run
  default Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    return Optional.empty();
  }

  /// Reserves what the pod needs on the node that was chosen.
  ///
  /// @return what must be done before the pod is bound
  default Optional<PreBind> reserve(PodInfo pod, NodeInfo node, Cluster cluster) {
    return Optional.empty();
  }

  /// Whether a change may make a pod schedulable that this plugin has rejected; true if in doubt.
  /// Upstream calls this a queueing hint.
  default boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return true;
  }

  /// Whether [#mayBeSchedulableAfter] must also get the changes of pods that leave their labels and
  /// requests as they are.
  default boolean readsWholePods() {
    return false;
  }

  /// Whether the plugin may read more of assigned pods than `PodParser.summary` keeps.
  default boolean exposesPods() {
    return false;
  }

  /// Returns the resources that the scheduler must watch only because of this plugin.
  default List<GroupVersionResource> watchedResources() {
    return List.of();
  }
}

package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The plugins for the pods with a certain `schedulerName`.
///
/// @param filters the plugins that exclude nodes, in the order in which they are called
/// @param scores the plugins that score nodes
/// @param postFilters the plugins that are called for pods which fit on no node
/// @param extenders the extenders, which all profiles share
/// @param percentageOfNodesToScore after how many feasible nodes the search ends, in percent of all
///   nodes; 0 to choose it by the size of the cluster
public record Profile(
    String schedulerName,
    List<SchedulingPlugin> filters,
    List<WeightedPlugin> scores,
    List<PostFilter> postFilters,
    Extenders extenders,
    int percentageOfNodesToScore) {
  private static final int MIN_NODES = 100;
  private static final int MIN_PERCENTAGE = 5;

  /// A plugin with the factor of its score.
  public record WeightedPlugin(SchedulingPlugin plugin, int weight) {}

  public Profile {
    filters = List.copyOf(filters);
    scores = List.copyOf(scores);
    postFilters = List.copyOf(postFilters);
  }

  /// Whether a plugin or extender may reject nodes because of any field of a pod.
  public boolean readsWholePods() {
    return !extenders.isEmpty() || filters.stream().anyMatch(SchedulingPlugin::readsWholePods);
  }

  /// Whether a plugin or extender gets the objects of assigned pods, which the scheduler must then
  /// keep whole.
  public boolean exposesPods() {
    return !extenders.isEmpty() || plugins().anyMatch(SchedulingPlugin::exposesPods);
  }

  /// Returns the plugins that filter or score nodes, some of them twice.
  public Stream<SchedulingPlugin> plugins() {
    return Stream.concat(filters.stream(), scores.stream().map(WeightedPlugin::plugin));
  }

  /// Lets all plugins reserve what a pod needs on a node. If one fails, nothing stays reserved.
  ///
  /// @return what must be done before the pod is bound
  public List<PreBind> reserve(PodInfo pod, String node, Cluster cluster) {
    NodeInfo info = cluster.node(node).orElseThrow();
    List<PreBind> work = new ArrayList<>();
    try {
      for (SchedulingPlugin plugin : filters) {
        plugin.reserve(pod, info, cluster).ifPresent(work::add);
      }
    } catch (SchedulingException e) {
      work.forEach(PreBind::release);
      throw e;
    }
    return List.copyOf(work);
  }

  /// Returns the number of feasible nodes after which the search ends.
  int sampleSize(int nodeCount) {
    if (nodeCount < MIN_NODES) {
      return nodeCount;
    }
    int percentage =
        percentageOfNodesToScore > 0
            ? percentageOfNodesToScore
            : Math.max(MIN_PERCENTAGE, 50 - nodeCount / 125);
    return Math.max(MIN_NODES, (int) ((long) nodeCount * percentage / 100));
  }
}

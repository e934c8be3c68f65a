package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// The filters of all plugins for one pod. Immutable.
///
/// @param rejectionOfAllNodes why the pod fits on no node, if the reason is not a single node
/// @param filters the filters that check single nodes
/// @param candidates the names of the only nodes that are possible; empty if all are
/// @param rejectingPlugins the plugins that have excluded nodes already
public record Filters(
    Optional<Rejection> rejectionOfAllNodes,
    List<Named> filters,
    Optional<Set<String>> candidates,
    Set<String> rejectingPlugins) {

  /// A filter and the name of its plugin.
  public record Named(String plugin, NodeFilter filter) {}

  /// Calls the `PreFilter` extension point of all plugins.
  public static Filters of(PodInfo pod, Profile profile, Cluster cluster) {
    List<Named> filters = new ArrayList<>();
    Optional<Set<String>> candidates = Optional.empty();
    Set<String> rejectingPlugins = new HashSet<>();
    Optional<Rejection> rejectionOfAllNodes = Optional.empty();
    for (SchedulingPlugin plugin : profile.filters()) {
      switch (plugin.preFilter(pod, cluster)) {
        case PreFilterResult.Skip() -> {}
        case PreFilterResult.Rejected(Rejection rejection) -> {
          rejectingPlugins.add(plugin.name());
          if (rejection.isUnresolvable()) {
            return new Filters(
                Optional.of(rejection), List.of(), candidates, Set.of(plugin.name()));
          }
          // The other filters are still needed to find out whether preemption can help.
          rejectionOfAllNodes = Optional.of(rejection);
        }
        case PreFilterResult.Filter(NodeFilter filter, Optional<Set<String>> names) -> {
          filters.add(new Named(plugin.name(), filter));
          if (names.isPresent()) {
            rejectingPlugins.add(plugin.name());
            candidates = Optional.of(intersection(candidates, names.get()));
          }
        }
      }
      if (candidates.filter(Set::isEmpty).isPresent()) {
        return new Filters(
            Optional.of(conflict(rejectingPlugins)), List.of(), candidates, rejectingPlugins);
      }
    }
    return new Filters(rejectionOfAllNodes, List.copyOf(filters), candidates, rejectingPlugins);
  }

  private static Set<String> intersection(Optional<Set<String>> candidates, Set<String> names) {
    Set<String> common = new HashSet<>(names);
    candidates.ifPresent(common::retainAll);
    return common;
  }

  private static Rejection conflict(Set<String> plugins) {
    String names = String.join(" ", new TreeSet<>(plugins));
    return Rejection.unresolvable(
        plugins.size() == 1
            ? "node(s) didn't satisfy plugin " + names
            : "node(s) didn't satisfy plugin(s) [" + names + "] simultaneously");
  }

  boolean isThreadSafe() {
    return filters.stream().allMatch(named -> named.filter().isThreadSafe());
  }

  /// Returns the reason for the nodes that are not candidates.
  Optional<Rejection> rejectionOfOtherNodes() {
    return candidates.map(
        _ ->
            Rejection.unresolvable(
                "node(s) didn't satisfy plugin(s) ["
                    + String.join(" ", new TreeSet<>(rejectingPlugins))
                    + "]"));
  }

  /// Returns the filters for the case that another pod is added to a node.
  Filters withPod(PodInfo other, NodeInfo node) {
    return with(filter -> filter.withPod(other, node));
  }

  /// Returns the filters for the case that another pod is removed from a node.
  Filters withoutPod(PodInfo other, NodeInfo node) {
    return with(filter -> filter.withoutPod(other, node));
  }

  private Filters with(UnaryOperator<NodeFilter> change) {
    List<Named> changed = new ArrayList<>(filters.size());
    for (Named named : filters) {
      changed.add(new Named(named.plugin(), change.apply(named.filter())));
    }
    return new Filters(rejectionOfAllNodes, List.copyOf(changed), candidates, rejectingPlugins);
  }

  /// Returns the first rejection of a node.
  ///
  /// @param plugins receives the name of the plugin that has rejected it
  Optional<Rejection> check(NodeInfo node, Set<String> plugins) {
    for (Named named : filters) {
      Optional<Rejection> rejection = named.filter().check(node);
      if (rejection.isPresent()) {
        plugins.add(named.plugin());
        return rejection;
      }
    }
    return Optional.empty();
  }
}

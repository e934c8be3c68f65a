package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.node.RequiredNodes;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.core.v1.TopologySpreadConstraint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Spreads the pods of an application over nodes and zones.
///
/// @param workloads selects the pods of a workload for the default constraints
/// @param defaults the constraints for pods that have none
/// @param isSystemDefault whether `defaults` are the system defaults, which also count nodes
///   without all topology labels
public record PodTopologySpread(
    WorkloadSelectors workloads,
    List<TopologySpreadConstraint> defaults,
    boolean isSystemDefault,
    KubernetesVersion version)
    implements SchedulingPlugin {
  /// The system defaults of upstream, which prefer to spread pods over nodes and zones.
  public static final List<TopologySpreadConstraint> SYSTEM_DEFAULTS =
      List.of(
          preference(ParsedNode.HOSTNAME_LABEL, 3), preference("topology.kubernetes.io/zone", 5));

  private static TopologySpreadConstraint preference(String topologyKey, int maxSkew) {
    return new TopologySpreadConstraint()
        .withMaxSkew(maxSkew)
        .withTopologyKey(topologyKey)
        .withWhenUnsatisfiable(SpreadConstraint.SOFT);
  }

  @Override
  public String name() {
    return "PodTopologySpread";
  }

  private static boolean hasConstraints(PodInfo pod) {
    return !pod.object().spec().topologySpreadConstraints().isEmpty();
  }

  private List<SpreadConstraint> constraints(PodInfo pod, String action) {
    if (hasConstraints(pod)) {
      return SpreadConstraint.of(pod, action);
    }
    List<SpreadConstraint> constraints = SpreadConstraint.of(defaults, pod, action);
    if (constraints.isEmpty()) {
      return List.of();
    }
    List<LabelSelector> selectors = workloads.of(pod);
    return selectors.isEmpty()
        ? List.of()
        : constraints.stream().map(constraint -> constraint.selecting(selectors)).toList();
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    List<SpreadConstraint> constraints = constraints(pod, SpreadConstraint.HARD);
    if (constraints.isEmpty()) {
      return PreFilterResult.skip();
    }
    RequiredNodes required = RequiredNodes.of(pod.object().spec());
    List<SpreadDomains> domains = new ArrayList<>();
    for (SpreadConstraint constraint : constraints) {
      Map<String, Integer> byNode = constraint.podsByNode(cluster, version);
      Map<String, Integer> counts = new HashMap<>();
      for (NodeInfo info : cluster.nodes()) {
        if (SpreadConstraint.hasAllLabels(info.node(), constraints)
            && constraint.includes(info.node(), pod, required)) {
          counts.merge(
              info.node().label(constraint.topologyKey()).orElse(""),
              byNode.getOrDefault(info.name(), 0),
              Integer::sum);
        }
      }
      domains.add(SpreadDomains.of(counts));
    }
    return PreFilterResult.filter(
        new PodTopologySpreadFilter(pod, required, constraints, List.copyOf(domains)));
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    List<SpreadConstraint> constraints = constraints(pod, SpreadConstraint.SOFT);
    return constraints.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new PodTopologySpreadScorer(
                version,
                pod,
                constraints,
                hasConstraints(pod) || !isSystemDefault,
                nodes,
                cluster));
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    List<SpreadConstraint> constraints = constraints(pod, SpreadConstraint.HARD);
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) ->
          !domains(before, pod, constraints).equals(domains(after, pod, constraints));
      case ClusterChange.OfPod changed ->
          changed.isOf(pod)
              || constraints.stream()
                  .anyMatch(
                      constraint ->
                          counts(changed.before(), constraint)
                              != counts(changed.after(), constraint));
      case ClusterChange.OfObject _ -> false;
    };
  }

  /// The filter ignores terminating pods, but kube-scheduler retries only when they are gone.
  private static boolean counts(Optional<PodInfo> other, SpreadConstraint constraint) {
    return other.filter(constraint.pods()::selects).isPresent();
  }

  /// The domain of a node for one constraint.
  ///
  /// @param isCounted whether the constraint's node inclusion policies let the node count
  private record Domain(String name, boolean isCounted) {}

  /// Returns the domains of a node; an empty list if it is in none.
  private static List<Domain> domains(
      Optional<ParsedNode> node, PodInfo pod, List<SpreadConstraint> constraints) {
    if (node.isEmpty() || !SpreadConstraint.hasAllLabels(node.get(), constraints)) {
      return List.of();
    }
    RequiredNodes required = RequiredNodes.of(pod.object().spec());
    return constraints.stream()
        .map(
            constraint ->
                new Domain(
                    node.get().label(constraint.topologyKey()).orElse(""),
                    constraint.includes(node.get(), pod, required)))
        .toList();
  }
}

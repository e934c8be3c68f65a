package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.node.RequiredNodes;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.cluster.PodSelector;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.TopologySpreadConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A topology spread constraint: the pods that it selects are spread evenly over topology domains,
/// the groups of nodes with equal values of a label.
///
/// @param maxSkew how many more pods a domain may have than the one with the fewest
/// @param topologyKey the label
/// @param pods selects the pods
/// @param minDomains if there are fewer domains, the smallest number of pods counts as 0
/// @param honorsAffinity whether nodes that the pod's node affinity excludes are ignored
/// @param honorsTaints whether nodes with taints that the pod does not tolerate are ignored
record SpreadConstraint(
    int maxSkew,
    String topologyKey,
    PodSelector pods,
    int minDomains,
    boolean honorsAffinity,
    boolean honorsTaints) {
  static final String HARD = "DoNotSchedule";
  static final String SOFT = "ScheduleAnyway";

  /// Returns those constraints of a pod that have a certain `whenUnsatisfiable`.
  static List<SpreadConstraint> of(PodInfo pod, String action) {
    return of(pod.object().spec().topologySpreadConstraints(), pod, action);
  }

  static List<SpreadConstraint> of(
      List<TopologySpreadConstraint> constraints, PodInfo pod, String action) {
    return constraints.stream()
        .filter(constraint -> constraint.whenUnsatisfiable().equals(action))
        .map(constraint -> of(constraint, pod))
        .toList();
  }

  private static SpreadConstraint of(TopologySpreadConstraint constraint, PodInfo pod) {
    List<LabelSelector> selectors = new ArrayList<>();
    selectors.add(Selectors.of(constraint.labelSelector()));
    ObjectValue.Builder sameLabels = ObjectValue.builder();
    for (String key : constraint.matchLabelKeys()) {
      pod.labels().get(key).ifPresent(value -> sameLabels.put(key, value));
    }
    ObjectValue same = sameLabels.build();
    if (!same.isEmpty()) {
      selectors.add(LabelSelector.ofLabels(same));
    }
    return new SpreadConstraint(
        constraint.maxSkew(),
        constraint.topologyKey(),
        new PodSelector(Set.of(pod.namespace()), /* hasAllNamespaces= */ false, selectors),
        constraint.minDomains().orElse(1),
        constraint.nodeAffinityPolicy().orElse("Honor").equals("Honor"),
        constraint.nodeTaintsPolicy().orElse("Ignore").equals("Honor"));
  }

  /// Returns the constraint with other selectors.
  SpreadConstraint selecting(List<LabelSelector> selectors) {
    return new SpreadConstraint(
        maxSkew,
        topologyKey,
        new PodSelector(pods.namespaces(), /* hasAllNamespaces= */ false, selectors),
        minDomains,
        honorsAffinity,
        honorsTaints);
  }

  /// Whether the pods of a node count when a certain pod is scheduled.
  boolean includes(ParsedNode node, PodInfo pod, RequiredNodes required) {
    return (!honorsAffinity || required.includes(node))
        && (!honorsTaints || TaintToleration.isTolerated(pod, node));
  }

  static boolean hasAllLabels(ParsedNode node, List<SpreadConstraint> constraints) {
    for (SpreadConstraint constraint : constraints) {
      if (!node.labels().containsKey(constraint.topologyKey)) {
        return false;
      }
    }
    return true;
  }

  /// Returns the numbers of selected pods by nodes. Before 1.38, the result is empty for selectors
  /// without requirements.
  Map<String, Integer> podsByNode(Cluster cluster, KubernetesVersion version) {
    boolean isEmpty =
        !VersionChange.EMPTY_SPREAD_SELECTOR_COUNTS.isIn(version)
            && pods.labels().stream().allMatch(LabelSelector::selectsEverything);
    return isEmpty ? Map.of() : cluster.podsByNode(List.of(pods), /* includesTerminating= */ false);
  }
}

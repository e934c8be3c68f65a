package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.common.node.RequiredNodes;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Excludes nodes in domains that have too many pods already.
///
/// @param domains the numbers of pods for each constraint
record PodTopologySpreadFilter(
    PodInfo pod,
    RequiredNodes required,
    List<SpreadConstraint> constraints,
    List<SpreadDomains> domains)
    implements NodeFilter {
  private static final String MISMATCH = "node(s) didn't match pod topology spread constraints";
  private static final Optional<Rejection> TOO_MANY = Optional.of(Rejection.resolvable(MISMATCH));
  private static final Optional<Rejection> NO_LABEL =
      Optional.of(Rejection.unresolvable(MISMATCH + " (missing required label)"));

  @Override
  public Optional<Rejection> check(NodeInfo node) {
    for (int i = 0; i < constraints.size(); i++) {
      SpreadConstraint constraint = constraints.get(i);
      SpreadDomains counts = domains.get(i);
      Optional<String> domain = node.node().label(constraint.topologyKey());
      if (domain.isEmpty()) {
        return NO_LABEL;
      }
      int min = counts.counts().size() < constraint.minDomains() ? 0 : counts.smallest();
      int own = constraint.pods().selects(pod) ? 1 : 0;
      if ((long) counts.get(domain.get()) + own - min > constraint.maxSkew()) {
        return TOO_MANY;
      }
    }
    return Optional.empty();
  }

  @Override
  public NodeFilter withPod(PodInfo other, NodeInfo node) {
    return changed(other, node.node(), 1);
  }

  @Override
  public NodeFilter withoutPod(PodInfo other, NodeInfo node) {
    return changed(other, node.node(), -1);
  }

  /// As in kube-scheduler, this includes a terminating pod, which the counts leave out. Preemption
  /// can therefore wait for such a pod before it evicts another.
  private NodeFilter changed(PodInfo other, ParsedNode node, int change) {
    if (!SpreadConstraint.hasAllLabels(node, constraints)) {
      return this;
    }
    List<SpreadDomains> changed = new ArrayList<>(domains);
    for (int i = 0; i < constraints.size(); i++) {
      SpreadConstraint constraint = constraints.get(i);
      if (constraint.pods().selects(other) && constraint.includes(node, pod, required)) {
        String domain = node.label(constraint.topologyKey()).orElse("");
        changed.set(i, changed.get(i).plus(domain, change));
      }
    }
    return new PodTopologySpreadFilter(pod, required, constraints, List.copyOf(changed));
  }
}

package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.AffinityTerm;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeOrder;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.cluster.PodSelector;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.spi.value.ObjectValue;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Checks the required affinity and anti-affinity of a pod, and the anti-affinity of others to it.
///
/// @param affinitySelectors select the pods of its required affinity, by its terms
/// @param antiAffinitySelectors select the pods of its required anti-affinity, by its terms
/// @param wanted the numbers of pods that match all terms of its required affinity
/// @param avoided the numbers of pods that match its required anti-affinity
/// @param objectors the numbers of pods whose required anti-affinity matches this pod
record InterPodAffinityFilter(
    PodInfo pod,
    ObjectValue namespaceLabels,
    List<PodSelector> affinitySelectors,
    List<PodSelector> antiAffinitySelectors,
    TopologyCounts wanted,
    TopologyCounts avoided,
    TopologyCounts objectors)
    implements NodeFilter {
  private static final Optional<Rejection> AFFINITY =
      Optional.of(Rejection.unresolvable("node(s) didn't match pod affinity rules"));
  private static final Optional<Rejection> ANTI_AFFINITY =
      Optional.of(Rejection.resolvable("node(s) didn't match pod anti-affinity rules"));
  private static final Optional<Rejection> EXISTING_ANTI_AFFINITY =
      Optional.of(Rejection.resolvable("node(s) didn't satisfy existing pods anti-affinity rules"));

  @Override
  public Optional<Rejection> check(NodeInfo info) {
    ParsedNode node = info.node();
    if (!isNearWanted(node)) {
      return AFFINITY;
    }
    for (AffinityTerm term : pod.affinity().requiredAnti()) {
      if (avoided.has(node, term.topologyKey())) {
        return ANTI_AFFINITY;
      }
    }
    return isNearObjector(node) ? EXISTING_ANTI_AFFINITY : Optional.empty();
  }

  /// Anti-affinity excludes only the domains that have certain pods.
  @Override
  public Optional<BitSet> mayReject(NodeOrder order) {
    if (!pod.affinity().required().isEmpty()) {
      return Optional.empty();
    }
    BitSet positions = new BitSet();
    avoided.addNodes(order, positions);
    objectors.addNodes(order, positions);
    return Optional.of(positions);
  }

  private boolean isNearWanted(ParsedNode node) {
    boolean hasMatchingPods = true;
    for (AffinityTerm term : pod.affinity().required()) {
      if (!node.labels().containsKey(term.topologyKey())) {
        return false;
      }
      hasMatchingPods &= wanted.has(node, term.topologyKey());
    }
    // The first of several pods with affinity to each other may run in any domain.
    return hasMatchingPods || (wanted.isEmpty() && selectsAll(affinitySelectors, pod));
  }

  private boolean isNearObjector(ParsedNode node) {
    if (objectors.counts().isEmpty() && objectors.changes().isEmpty()) {
      return false;
    }
    for (String label : node.labels().json().names()) {
      if (objectors.has(node, label)) {
        return true;
      }
    }
    return false;
  }

  private static boolean selectsAll(List<PodSelector> selectors, PodInfo other) {
    return !selectors.isEmpty() && selectors.stream().allMatch(s -> s.selects(other));
  }

  @Override
  public NodeFilter withPod(PodInfo other, NodeInfo node) {
    return changed(other, node.node(), 1);
  }

  @Override
  public NodeFilter withoutPod(PodInfo other, NodeInfo node) {
    return changed(other, node.node(), -1);
  }

  private NodeFilter changed(PodInfo other, ParsedNode node, int change) {
    TopologyCounts newObjectors = objectors;
    for (AffinityTerm term : other.affinity().requiredAnti()) {
      if (term.matches(pod, namespaceLabels)) {
        newObjectors = newObjectors.plus(node, term.topologyKey(), change);
      }
    }
    TopologyCounts newWanted = wanted;
    if (selectsAll(affinitySelectors, other)) {
      for (AffinityTerm term : pod.affinity().required()) {
        newWanted = newWanted.plus(node, term.topologyKey(), change);
      }
    }
    TopologyCounts newAvoided = avoided;
    for (int i = 0; i < antiAffinitySelectors.size(); i++) {
      if (antiAffinitySelectors.get(i).selects(other)) {
        newAvoided =
            newAvoided.plus(node, pod.affinity().requiredAnti().get(i).topologyKey(), change);
      }
    }
    return new InterPodAffinityFilter(
        pod,
        namespaceLabels,
        affinitySelectors,
        antiAffinitySelectors,
        newWanted,
        newAvoided,
        newObjectors);
  }
}

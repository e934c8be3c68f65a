package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.spi.model.ObjectKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The scheduler's cache of nodes with their pods, including pods whose binding is not written yet.
/// Not thread-safe.
///
/// It is updated with each change of a node or pod instead of being computed for each search.
public final class Cluster {
  private final OrderedNodes nodes = new OrderedNodes();
  private final Map<String, PodInfo> podsByUid = new HashMap<>();

  /// The pods by the names of their nodes, which may not exist (any more).
  private final Map<String, Map<String, PodInfo>> podsByNode = new HashMap<>();

  /// The number of nodes that have an image, by the names of the images.
  private final Map<String, Integer> nodesByImage = new HashMap<>();

  /// The number of pod volumes that use a PersistentVolumeClaim.
  private final Map<ObjectKey, Integer> usesByClaim = new HashMap<>();

  private final PodCounts counts = new PodCounts();
  private final ExistingAffinityTerms affinityTerms = new ExistingAffinityTerms();
  private final Nominations nominations = new Nominations();
  private final PodGroups groups = new PodGroups();

  public Optional<NodeInfo> node(String name) {
    return nodes.get(name);
  }

  public Collection<NodeInfo> nodes() {
    return nodes.all();
  }

  public int size() {
    return nodes.all().size();
  }

  /// Returns the nodes in the order in which they are tried.
  public NodeOrder order() {
    return nodes.order();
  }

  /// Adds a node or replaces it.
  public void put(ParsedNode node) {
    Optional<NodeInfo> before = nodes.get(node.name());
    before.ifPresent(info -> countImages(info.node(), -1));
    countImages(node, 1);
    nodes.put(
        before
            .map(info -> info.with(node))
            .orElseGet(
                () ->
                    NodeInfo.of(
                        node,
                        List.copyOf(podsByNode.getOrDefault(node.name(), Map.of()).values()))));
  }

  private void countImages(ParsedNode node, int change) {
    for (String image : node.images().keySet()) {
      Counters.add(nodesByImage, image, change);
    }
  }

  /// Returns how many nodes have an image.
  public int nodesWithImage(String image) {
    return nodesByImage.getOrDefault(image, 0);
  }

  public void removeNode(String name) {
    nodes.remove(name).ifPresent(info -> countImages(info.node(), -1));
  }

  /// Adds a pod that is assigned to a node, or replaces it.
  public void put(PodInfo pod) {
    PodInfo before = podsByUid.put(pod.uid(), pod);
    // Added before the old version is removed, so that unchanged terms stay in their index.
    affinityTerms.count(pod, 1);
    if (before == null) {
      counts.add(pod);
    } else {
      counts.replace(before, pod);
      removeFromNode(before);
    }
    countClaims(pod, 1);
    podsByNode.computeIfAbsent(pod.node(), _ -> new LinkedHashMap<>()).put(pod.uid(), pod);
    nodes.get(pod.node()).ifPresent(info -> nodes.put(info.with(pod)));
  }

  /// Removes a pod from its node, if it has one.
  public void removePod(String uid) {
    PodInfo before = podsByUid.remove(uid);
    if (before != null) {
      counts.remove(before);
      removeFromNode(before);
    }
  }

  private void removeFromNode(PodInfo pod) {
    affinityTerms.count(pod, -1);
    countClaims(pod, -1);
    podsByNode.computeIfPresent(
        pod.node(),
        (_, pods) -> {
          pods.remove(pod.uid());
          return pods.isEmpty() ? null : pods;
        });
    nodes.get(pod.node()).ifPresent(info -> nodes.put(info.without(pod)));
  }

  private void countClaims(PodInfo pod, int change) {
    for (ObjectKey claim : PodClaims.of(pod.object())) {
      Counters.add(usesByClaim, claim, change);
    }
  }

  /// Returns how many volumes of assigned pods use a PersistentVolumeClaim.
  public int usesOfClaim(ObjectKey claim) {
    return usesByClaim.getOrDefault(claim, 0);
  }

  /// Returns the affinity and anti-affinity terms of the assigned pods.
  public ExistingAffinityTerms affinityTerms() {
    return affinityTerms;
  }

  /// Returns how many pods all selectors select, by the names of the nodes that have any.
  ///
  /// @param includesTerminating whether pods that are being deleted count
  public Map<String, Integer> podsByNode(List<PodSelector> selectors, boolean includesTerminating) {
    return counts.byNode(selectors, includesTerminating);
  }

  public Nominations nominations() {
    return nominations;
  }

  public PodGroups groups() {
    return groups;
  }

  /// Returns a pod that is assigned to a node.
  public Optional<PodInfo> pod(String uid) {
    return Optional.ofNullable(podsByUid.get(uid));
  }
}

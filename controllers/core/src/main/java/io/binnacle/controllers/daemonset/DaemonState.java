package io.binnacle.controllers.daemonset;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.IntOrString;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.apps.v1.RollingUpdateDaemonSet;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// A DaemonSet with its nodes and pods.
///
/// @param hash the hash of its current template
/// @param placements the placement for each node
/// @param podsByNode the pods by the node that they are or will be assigned to, oldest first
record DaemonState(
    DaemonSet daemonSet,
    String hash,
    Map<String, Placement> placements,
    Map<String, List<Pod>> podsByNode,
    Instant now) {

  /// Pods on nodes come before others.
  private static final Comparator<Pod> OLDEST_FIRST =
      Comparator.comparing((Pod pod) -> pod.spec().nodeName().isEmpty())
          .thenComparing(pod -> pod.metadata().creationTimestamp().orElse(Instant.MAX))
          .thenComparing(Pod::name);

  static DaemonState of(
      DaemonSet daemonSet, String hash, List<Node> nodes, List<Pod> pods, Instant now) {
    PlacementRules rules = PlacementRules.of(daemonSet);
    Map<String, Placement> placements = new LinkedHashMap<>();
    nodes.forEach(node -> placements.put(node.name(), rules.placementOn(node)));
    Map<String, List<Pod>> podsByNode = new LinkedHashMap<>();
    pods.stream()
        // An ended pod that only waits for its finalizers does not delay the next pod.
        .filter(pod -> !(Pods.hasEnded(pod) && pod.isBeingDeleted()))
        .sorted(OLDEST_FIRST)
        .forEach(
            pod ->
                podsByNode.computeIfAbsent(DaemonPod.nodeOf(pod), _ -> new ArrayList<>()).add(pod));
    podsByNode.remove("");
    return new DaemonState(daemonSet, hash, placements, podsByNode, now);
  }

  List<Pod> podsOn(String node) {
    return podsByNode.getOrDefault(node, List.of());
  }

  boolean hasNode(String node) {
    return placements.containsKey(node);
  }

  Placement placementOn(String node) {
    return placements.getOrDefault(node, Placement.MUST_NOT_RUN);
  }

  /// Returns the nodes that have pods or must have one.
  Set<String> nodesInUse() {
    Set<String> nodes = new TreeSet<>(podsByNode.keySet());
    placements.forEach(
        (node, placement) -> {
          if (placement == Placement.MUST_RUN) {
            nodes.add(node);
          }
        });
    return nodes;
  }

  /// Returns how many nodes must have a pod.
  int desired() {
    return (int)
        placements.values().stream().filter(placement -> placement == Placement.MUST_RUN).count();
  }

  boolean isUpdated(Pod pod) {
    return DaemonPod.isUpdated(pod, daemonSet, hash);
  }

  boolean isAvailable(Pod pod) {
    return Pods.isAvailable(pod, minReadySeconds(), now);
  }

  int minReadySeconds() {
    return daemonSet.spec().minReadySeconds();
  }

  boolean updatesPods() {
    return daemonSet.spec().updateStrategy().type().equals("RollingUpdate");
  }

  /// Returns how many nodes may have an old and a new pod at the same time.
  int maxSurge() {
    return limit(RollingUpdateDaemonSet::maxSurge, desired());
  }

  int maxUnavailable() {
    return limit(RollingUpdateDaemonSet::maxUnavailable, desired());
  }

  boolean allowsSurge() {
    return limit(RollingUpdateDaemonSet::maxSurge, 1) > 0;
  }

  private int limit(Function<RollingUpdateDaemonSet, Optional<IntOrString>> field, int nodes) {
    Optional<IntOrString> limit = field.apply(daemonSet.spec().updateStrategy().rollingUpdate());
    return updatesPods() && limit.isPresent() ? limit.get().scaledUp(nodes) : 0;
  }
}

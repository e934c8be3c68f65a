package io.binnacle.controllers.daemonset;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// A DaemonSet with its nodes and pods.
///
/// @param hash the hash of its current template
/// @param placements the placement for each node
/// @param podsByNode the pods by the node that they are or will be assigned to, oldest first
record DaemonState(
    ObjectValue daemonSet,
    String hash,
    Map<String, Placement> placements,
    Map<String, List<ObjectValue>> podsByNode,
    Instant now) {

  /// Pods on nodes come before others.
  private static final Comparator<ObjectValue> OLDEST_FIRST =
      Comparator.comparing((ObjectValue pod) -> Pods.node(pod).isEmpty())
          .thenComparing(pod -> ObjectMeta.created(pod).orElse(Instant.MAX))
          .thenComparing(ObjectMeta::name);

  static DaemonState of(
      ObjectValue daemonSet,
      String hash,
      List<ObjectValue> nodes,
      List<ObjectValue> pods,
      Instant now) {
    PlacementRules rules = PlacementRules.of(daemonSet);
    Map<String, Placement> placements = new LinkedHashMap<>();
    nodes.forEach(node -> placements.put(ObjectMeta.name(node), rules.placementOn(node)));
    Map<String, List<ObjectValue>> podsByNode = new LinkedHashMap<>();
    pods.stream()
        // An ended pod that only waits for its finalizers does not delay the next pod.
        .filter(pod -> !(Pods.hasEnded(pod) && ObjectMeta.isBeingDeleted(pod)))
        .sorted(OLDEST_FIRST)
        .forEach(
            pod ->
                podsByNode.computeIfAbsent(DaemonPod.nodeOf(pod), _ -> new ArrayList<>()).add(pod));
    podsByNode.remove("");
    return new DaemonState(daemonSet, hash, placements, podsByNode, now);
  }

  List<ObjectValue> podsOn(String node) {
    return podsByNode.getOrDefault(node, List.of());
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

  boolean isUpdated(ObjectValue pod) {
    return DaemonPod.isUpdated(pod, daemonSet, hash);
  }

  boolean isAvailable(ObjectValue pod) {
    return Pods.isAvailable(pod, minReadySeconds(), now);
  }

  int minReadySeconds() {
    return FieldValues.number(daemonSet, "spec", "minReadySeconds");
  }

  boolean updatesPods() {
    return daemonSet.hasTextAt("RollingUpdate", "spec", "updateStrategy", "type");
  }

  /// Returns how many nodes may have an old and a new pod at the same time.
  int maxSurge() {
    return limit("maxSurge", desired());
  }

  int maxUnavailable() {
    return limit("maxUnavailable", desired());
  }

  boolean allowsSurge() {
    return limit("maxSurge", 1) > 0;
  }

  private int limit(String field, int nodes) {
    return updatesPods()
        ? FieldValues.scaled(
            daemonSet.at("spec", "updateStrategy", "rollingUpdate", field),
            nodes,
            /* roundsUp= */ true)
        : 0;
  }
}

package io.binnacle.controllers.scheduler.framework;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Why a pod can run on no node.
///
/// @param nodeCount the number of all nodes
/// @param rejectionOfAllNodes why the pod fits on no node, if the reason is not a single node
/// @param rejectionsByNode why the pod does not fit on single nodes
/// @param rejectionOfOtherNodes the reason for the nodes that were not checked
/// @param plugins the names of the plugins that have rejected nodes
public record Diagnosis(
    int nodeCount,
    Optional<Rejection> rejectionOfAllNodes,
    Map<String, Rejection> rejectionsByNode,
    Optional<Rejection> rejectionOfOtherNodes,
    Set<String> plugins) {

  /// Returns the reason for one node.
  public Optional<Rejection> rejectionOf(String node) {
    return rejectionOfAllNodes
        .or(() -> Optional.ofNullable(rejectionsByNode.get(node)))
        .or(() -> rejectionOfOtherNodes);
  }

  /// Returns the message for Events, which counts the nodes by reason.
  public String message() {
    if (nodeCount == 0) {
      return "no nodes available to schedule pods";
    }
    String start = "0/" + nodeCount + " nodes are available:";
    if (rejectionOfAllNodes.isPresent()) {
      return start + " " + String.join(", ", rejectionOfAllNodes.get().reasons()) + ".";
    }
    String reasons = histogram();
    return reasons.isEmpty() ? start : start + " " + reasons + ".";
  }

  private String histogram() {
    Map<String, Integer> counts = new TreeMap<>();
    rejectionsByNode.values().stream()
        .flatMap(rejection -> rejection.reasons().stream())
        .forEach(reason -> counts.merge(reason, 1, Integer::sum));
    int rest = nodeCount - rejectionsByNode.size();
    if (rest > 0 && rejectionOfOtherNodes.isPresent()) {
      rejectionOfOtherNodes
          .get()
          .reasons()
          .forEach(reason -> counts.merge(reason, rest, Integer::sum));
    }
    List<String> texts = new ArrayList<>();
    counts.forEach((reason, count) -> texts.add(count + " " + reason));
    Collections.sort(texts);
    return String.join(", ", texts);
  }

  /// Returns the message for a pod that has only one node to choose from.
  public static String messageForOneNode(Rejection rejection) {
    return new Diagnosis(1, Optional.empty(), Map.of(), Optional.of(rejection), Set.of()).message();
  }
}

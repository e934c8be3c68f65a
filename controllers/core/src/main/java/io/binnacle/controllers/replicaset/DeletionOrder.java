package io.binnacle.controllers.replicaset;

import io.binnacle.controllers.common.pod.Restarts;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The order in which pods are deleted when there are too many: first those whose loss matters
/// least.
final class DeletionOrder {
  private static final List<String> PHASES = List.of("Pending", "Unknown", "Running");
  private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

  private final Map<String, Integer> podsByNode = new HashMap<>();
  private final Instant now;

  /// @param related the pods of the same application, by which pods that share a node are found
  DeletionOrder(List<Pod> related, Instant now) {
    this.now = now;
    related.stream()
        .filter(Pods::isActive)
        .forEach(pod -> podsByNode.merge(pod.spec().nodeName(), 1, Integer::sum));
  }

  /// Returns the pods to delete.
  List<Pod> first(int count, List<Pod> pods) {
    return pods.stream().sorted(comparator()).limit(count).toList();
  }

  private Comparator<Pod> comparator() {
    return Comparator.comparing((Pod pod) -> !pod.spec().nodeName().isEmpty())
        .thenComparingInt(pod -> PHASES.indexOf(pod.status().phase()))
        .thenComparing(Pods::isReady)
        .thenComparingInt(DeletionOrder::deletionCost)
        .thenComparingInt(pod -> -podsByNode.getOrDefault(pod.spec().nodeName(), 0))
        .thenComparingInt(pod -> magnitude(Pods.readySince(pod)))
        .thenComparing(Restarts.MOST_FIRST)
        .thenComparingInt(pod -> magnitude(pod.metadata().creationTimestamp()))
        .thenComparing(Pod::uid);
  }

  private static int deletionCost(Pod pod) {
    try {
      return pod.annotation(DELETION_COST).map(Integer::parseInt).orElse(0);
    } catch (NumberFormatException malformed) {
      return 0;
    }
  }

  /// Returns the order of magnitude of an age, so that among pods of about the same age chance
  /// decides, and not always the newest is deleted.
  private int magnitude(Optional<Instant> since) {
    if (since.isEmpty()) {
      return -1;
    }
    long seconds = Math.max(1, Duration.between(since.get(), now).toSeconds());
    return Long.SIZE - Long.numberOfLeadingZeros(seconds);
  }
}

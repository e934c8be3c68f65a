package io.binnacle.controllers.scheduler.framework;

import io.binnacle.controllers.scheduler.cluster.PodInfo;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// The pods to evict from a node for one with a higher priority.
///
/// @param pods those with the highest priority first; empty only in the response of an extender
/// @param violations for how many of them a PodDisruptionBudget is violated
public record Victims(String node, List<PodInfo> pods, int violations) {
  /// Added to priorities so that a sum of them grows with each pod, even if they are negative.
  private static final long OFFSET = 1L + Integer.MAX_VALUE;

  /// Orders victims of several nodes: first those whose eviction matters least.
  public static final Comparator<Victims> LEAST_IMPORTANT_FIRST =
      Comparator.comparingInt(Victims::violations)
          .thenComparingInt(victims -> victims.pods().getFirst().priority())
          .thenComparingLong(Victims::sumOfPriorities)
          .thenComparingInt(victims -> victims.pods().size())
          .thenComparing(Victims::earliestStart, Comparator.reverseOrder());

  private long sumOfPriorities() {
    return pods.stream().mapToLong(pod -> pod.priority() + OFFSET).sum();
  }

  /// Returns when the first pod with the highest priority started.
  private Instant earliestStart() {
    int highest = pods.getFirst().priority();
    return pods.stream()
        .filter(pod -> pod.priority() == highest)
        .map(PodInfo::started)
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }
}

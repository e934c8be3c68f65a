package io.binnacle.controllers.job;

import io.binnacle.controllers.common.pod.Restarts;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// The order in which surplus pods are deleted: first those that have done least.
final class RemovalOrder {
  private static final List<String> PHASES = List.of("Pending", "Unknown", "Running");

  static final Comparator<Pod> OF_PODS =
      Comparator.comparing((Pod pod) -> !pod.spec().nodeName().isEmpty())
          .thenComparingInt(pod -> PHASES.indexOf(pod.status().phase()))
          .thenComparing(Pods::isReady)
          .thenComparing(pod -> Pods.readySince(pod).orElse(Instant.MAX), Comparator.reverseOrder())
          .thenComparing(Restarts.MOST_FIRST)
          .thenComparing(
              pod -> pod.metadata().creationTimestamp().orElse(Instant.MAX),
              Comparator.reverseOrder())
          .thenComparingInt(pod -> CompletionIndex.of(pod).orElse(-1));

  private RemovalOrder() {}
}

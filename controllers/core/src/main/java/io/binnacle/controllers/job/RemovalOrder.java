package io.binnacle.controllers.job;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.Restarts;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// The order in which surplus pods are deleted: first those that have done least.
final class RemovalOrder {
  private static final List<String> PHASES = List.of("Pending", "Unknown", "Running");

  static final Comparator<ObjectValue> OF_PODS =
      Comparator.comparing((ObjectValue pod) -> !Pods.node(pod).isEmpty())
          .thenComparingInt(pod -> PHASES.indexOf(Pods.phase(pod)))
          .thenComparing(Pods::isReady)
          .thenComparing(pod -> Pods.readySince(pod).orElse(Instant.MAX), Comparator.reverseOrder())
          .thenComparing(Restarts.MOST_FIRST)
          .thenComparing(
              pod -> ObjectMeta.created(pod).orElse(Instant.MAX), Comparator.reverseOrder())
          .thenComparingInt(pod -> CompletionIndex.of(pod).orElse(-1));

  private RemovalOrder() {}
}

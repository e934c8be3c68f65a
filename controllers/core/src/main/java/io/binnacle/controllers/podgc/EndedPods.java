package io.binnacle.controllers.podgc;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// The pods whose containers have ended for good. Thread-safe.
final class EndedPods {
  private static final String ENDED = "ended";
  private static final Indexer<Pod> STATE = new Indexer<>(Pod.TYPE, EndedPods::stateOf);

  /// Pods that a kubelet has evicted come first, since their workloads have replaced them.
  private static final Comparator<Pod> ORDER =
      Comparator.comparing((Pod pod) -> !isEvicted(pod))
          .thenComparing(pod -> pod.metadata().creationTimestamp().orElse(Instant.EPOCH))
          .thenComparing(Pod::name);

  private final TypedInformer.Index<Pod> index;

  /// @param pods the informer of the pods
  EndedPods(TypedInformer<Pod> pods) {
    this.index = pods.index(STATE);
  }

  private static List<String> stateOf(Pod pod) {
    return Pods.hasEnded(pod) ? List.of(ENDED) : List.of();
  }

  private static boolean isEvicted(Pod pod) {
    return pod.status().phase().equals("Failed") && pod.status().reason().equals("Evicted");
  }

  /// Returns the pods to delete so that not more than `threshold` are left.
  List<Pod> surplus(int threshold) {
    return surplus(index.get(ENDED), threshold);
  }

  static List<Pod> surplus(List<Pod> ended, int threshold) {
    int surplus = ended.size() - threshold;
    return surplus <= 0 ? List.of() : ended.stream().sorted(ORDER).limit(surplus).toList();
  }
}

package io.binnacle.controllers.podgc;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// The pods whose containers have ended for good. Thread-safe.
final class EndedPods {
  private static final String ENDED = "ended";
  private static final Function<ObjectValue, List<String>> STATE = EndedPods::stateOf;

  /// Pods that a kubelet has evicted come first, since their workloads have replaced them.
  private static final Comparator<ObjectValue> ORDER =
      Comparator.comparing((ObjectValue pod) -> !isEvicted(pod))
          .thenComparing(pod -> ObjectMeta.created(pod).orElse(Instant.EPOCH))
          .thenComparing(ObjectMeta::name);

  private final Informer.Index index;

  /// @param pods the informer of the pods
  EndedPods(Informer pods) {
    this.index = pods.index(STATE);
  }

  private static List<String> stateOf(ObjectValue pod) {
    return Pods.hasEnded(pod) ? List.of(ENDED) : List.of();
  }

  private static boolean isEvicted(ObjectValue pod) {
    return Pods.phase(pod).equals("Failed") && pod.hasTextAt("Evicted", "status", "reason");
  }

  /// Returns the pods to delete so that not more than `threshold` are left.
  List<ObjectValue> surplus(int threshold) {
    return surplus(index.get(ENDED), threshold);
  }

  static List<ObjectValue> surplus(List<ObjectValue> ended, int threshold) {
    int surplus = ended.size() - threshold;
    return surplus <= 0 ? List.of() : ended.stream().sorted(ORDER).limit(surplus).toList();
  }
}

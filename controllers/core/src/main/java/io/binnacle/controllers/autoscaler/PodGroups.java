package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Groups the pods of a workload by whether their metrics can be used.
///
/// @param values the usable metrics, in thousandths, by the names of the pods
/// @param unready pods that do not serve yet, so that their metrics are ignored
/// @param missing pods without metrics
/// @param ready the number of other pods
record PodGroups(Map<String, Long> values, Set<String> unready, Set<String> missing, int ready) {

  /// @param isCpu whether the metric is CPU usage, which is high while a pod starts
  static PodGroups of(
      List<ObjectValue> pods,
      Map<String, PodMetric> metrics,
      boolean isCpu,
      HpaSettings settings,
      Instant now) {
    Map<String, Long> values = new HashMap<>();
    metrics.forEach((pod, metric) -> values.put(pod, metric.milli()));
    Set<String> unready = new HashSet<>();
    Set<String> missing = new HashSet<>();
    int ready = 0;
    for (ObjectValue pod : pods) {
      String name = ObjectMeta.name(pod);
      PodMetric metric = metrics.get(name);
      if (ObjectMeta.isBeingDeleted(pod) || Pods.phase(pod).equals("Failed")) {
        values.remove(name);
      } else if (Pods.phase(pod).equals("Pending")) {
        values.remove(name);
        unready.add(name);
      } else if (metric == null) {
        missing.add(name);
      } else if (isCpu && isStarting(pod, metric, settings, now)) {
        values.remove(name);
        unready.add(name);
      } else {
        ready++;
      }
    }
    return new PodGroups(values, unready, missing, ready);
  }

  private static boolean isStarting(
      ObjectValue pod, PodMetric metric, HpaSettings settings, Instant now) {
    Optional<ObjectValue> ready = Conditions.find(pod, "Ready");
    Optional<Instant> started = Timestamps.parse(pod.text("status", "startTime"));
    if (ready.isEmpty() || started.isEmpty()) {
      return true;
    }
    boolean isUnready = ready.get().hasTextAt("False", "status");
    Instant changed =
        Timestamps.parse(ready.get().text("lastTransitionTime")).orElse(Instant.EPOCH);
    return started
            .get()
            .plus(settings.horizontalPodAutoscalerCpuInitializationPeriod())
            .isAfter(now)
        ? isUnready || metric.time().isBefore(changed.plus(metric.window()))
        : isUnready
            && started
                .get()
                .plus(settings.horizontalPodAutoscalerInitialReadinessDelay())
                .isAfter(changed);
  }
}

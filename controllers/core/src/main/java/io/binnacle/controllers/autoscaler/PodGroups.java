package io.binnacle.controllers.autoscaler;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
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
      List<Pod> pods,
      Map<String, PodMetric> metrics,
      boolean isCpu,
      HpaSettings settings,
      Instant now) {
    Map<String, Long> values = new HashMap<>();
    metrics.forEach((pod, metric) -> values.put(pod, metric.milli()));
    Set<String> unready = new HashSet<>();
    Set<String> missing = new HashSet<>();
    int ready = 0;
    for (Pod pod : pods) {
      String name = pod.name();
      PodMetric metric = metrics.get(name);
      if (pod.isBeingDeleted() || pod.status().phase().equals("Failed")) {
        values.remove(name);
      } else if (pod.status().phase().equals("Pending")) {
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

  private static boolean isStarting(Pod pod, PodMetric metric, HpaSettings settings, Instant now) {
    Optional<Condition> ready = Conditions.find(pod, "Ready");
    Optional<Instant> started = pod.status().startTime();
    if (ready.isEmpty() || started.isEmpty()) {
      return true;
    }
    boolean isUnready = ready.get().status().equals("False");
    Instant changed = ready.get().lastTransitionTime().orElse(Instant.EPOCH);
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

package io.binnacle.controllers.autoscaler;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.time.Instant;

/// Recognizes the CPU usage of a pod's startup, which is often far above its normal load.
record CpuWarmUp(HpaSettings settings, Instant now) {
  /// Whether a pod had finished starting when its usage was measured.
  boolean isOver(Pod pod, PodMetric usage) {
    return pod.status()
        .startTime()
        .flatMap(start -> Conditions.find(pod, "Ready").map(ready -> isOver(start, ready, usage)))
        .orElse(false);
  }

  private boolean isOver(Instant start, Condition ready, PodMetric usage) {
    Instant since = ready.lastTransitionTime().orElse(Instant.EPOCH);
    boolean isYoung =
        now.isBefore(start.plus(settings.horizontalPodAutoscalerCpuInitializationPeriod()));
    if (ready.status().equals(Conditions.FALSE)) {
      // An old pod that lost its readiness may be overloaded, so its usage matters.
      boolean wasReady =
          !since.isBefore(start.plus(settings.horizontalPodAutoscalerInitialReadinessDelay()));
      return !isYoung && wasReady;
    }
    Instant measuredFrom = usage.time().minus(usage.window());
    return !isYoung || !measuredFrom.isBefore(since);
  }
}

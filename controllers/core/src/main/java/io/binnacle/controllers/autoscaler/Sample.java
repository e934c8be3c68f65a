package io.binnacle.controllers.autoscaler;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.core.v1.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/// What is known about one pod's value of a metric.
sealed interface Sample {
  /// Returns the value with which the pod counts while the workload scales in a direction; empty to
  /// leave the pod out. A guess always slows the scaling down.
  OptionalLong valueFor(Trend trend, UsageTarget target);

  /// A value that can be trusted.
  ///
  /// @param milli the value in thousandths
  /// @param isReplica false if only the metrics API knows the pod
  record Measured(long milli, boolean isReplica) implements Sample {
    @Override
    public OptionalLong valueFor(Trend trend, UsageTarget target) {
      return OptionalLong.of(milli);
    }
  }

  /// A pod that does not serve yet, but will soon take load from the others.
  record Starting() implements Sample {
    @Override
    public OptionalLong valueFor(Trend trend, UsageTarget target) {
      return trend == Trend.UP ? OptionalLong.of(0) : OptionalLong.empty();
    }
  }

  /// A pod without a value, which may be idle or busy.
  record Missing(String pod) implements Sample {
    @Override
    public OptionalLong valueFor(Trend trend, UsageTarget target) {
      return switch (trend) {
        case UP -> OptionalLong.of(0);
        case DOWN -> OptionalLong.of(target.assumedUsage(pod));
        case STEADY -> OptionalLong.empty();
      };
    }
  }

  /// Returns the samples by the names of the pods. Failed and terminating pods have none.
  ///
  /// @param isTypical whether a value shows the normal load of a running pod
  static Map<String, Sample> of(
      List<Pod> pods,
      Map<String, PodMetric> metrics,
      BiPredicate<Pod, PodMetric> isTypical,
      KubernetesVersion version) {
    boolean ignoresSucceeded = VersionChange.HPA_IGNORES_SUCCEEDED_PODS.isIn(version);
    Map<String, Sample> samples = new HashMap<>();
    metrics.forEach(
        (pod, metric) -> samples.put(pod, new Measured(metric.milli(), /* isReplica= */ false)));
    for (Pod pod : pods) {
      Sample ifRunning =
          Optional.ofNullable(metrics.get(pod.name()))
              .<Sample>map(
                  metric ->
                      isTypical.test(pod, metric)
                          ? new Measured(metric.milli(), /* isReplica= */ true)
                          : new Starting())
              .orElse(new Missing(pod.name()));
      samples.put(pod.name(), pod.status().phase().equals("Pending") ? new Starting() : ifRunning);
    }
    pods.stream()
        .filter(
            pod ->
                pod.isBeingDeleted()
                    || pod.status().phase().equals("Failed")
                    || (ignoresSucceeded && Pods.hasEnded(pod)))
        .map(Pod::name)
        .forEach(samples::remove);
    return samples;
  }
}

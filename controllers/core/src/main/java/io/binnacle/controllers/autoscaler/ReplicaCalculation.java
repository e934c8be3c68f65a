package io.binnacle.controllers.autoscaler;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.controllers.autoscaler.UsageTarget.Usage;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.autoscaling.v2.HPAScalingRules;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Calculates how many replicas a workload needs by one metric.
///
/// @param current the number of replicas that the workload should have now
/// @param downTolerance how far the usage may be below the target without scaling, as a fraction of
///   the target
/// @param upTolerance the same for a usage above the target
record ReplicaCalculation(int current, double downTolerance, double upTolerance) {

  /// A number of replicas, and the usage that it follows from.
  record Proposal(int replicas, Usage usage) {}

  static ReplicaCalculation of(
      HorizontalPodAutoscaler autoscaler,
      int current,
      double defaultTolerance,
      KubernetesFeatures features) {
    if (!FeatureGate.HPA_CONFIGURABLE_TOLERANCE.isEnabledIn(features)) {
      return new ReplicaCalculation(current, defaultTolerance, defaultTolerance);
    }
    HorizontalPodAutoscalerBehavior behavior = autoscaler.spec().behavior();
    return new ReplicaCalculation(
        current,
        tolerance(behavior.scaleDown()).orElse(defaultTolerance),
        tolerance(behavior.scaleUp()).orElse(defaultTolerance));
  }

  private static Optional<Double> tolerance(HPAScalingRules rules) {
    return rules.tolerance().map(tolerance -> tolerance.amount().doubleValue());
  }

  boolean isTolerated(double ratio) {
    return 1 - downTolerance <= ratio && ratio <= 1 + upTolerance;
  }

  /// Returns the number of replicas for a metric that is measured for each pod. The measured pods
  /// set the trend. Guesses for the other pods can weaken or cancel it, but never reverse it.
  ///
  /// @param samples by the names of the pods; at least one is measured
  Proposal byPods(UsageTarget target, Map<String, Sample> samples) throws SpiException {
    Map<String, Long> measured = values(samples, Trend.STEADY, target);
    Usage usage = target.usage(measured);
    Trend trend = Trend.of(usage.ratio(), 1);
    Map<String, Long> estimated = values(samples, trend, target);
    double ratio = target.usage(estimated).ratio();
    if (estimated.equals(measured)) {
      long serving =
          samples.values().stream()
              .filter(sample -> sample instanceof Sample.Measured found && found.isReplica())
              .count();
      return new Proposal(byRatio(ratio, serving), usage);
    }
    int replicas = byRatio(ratio, estimated.size());
    boolean isDisputed =
        Stream.of(trend, Trend.of(replicas, current)).anyMatch(Trend.of(ratio, 1)::opposes);
    return new Proposal(isDisputed ? current : replicas, usage);
  }

  private static Map<String, Long> values(
      Map<String, Sample> samples, Trend trend, UsageTarget target) {
    Map<String, Long> values = new HashMap<>();
    samples.forEach(
        (pod, sample) -> sample.valueFor(trend, target).ifPresent(milli -> values.put(pod, milli)));
    return values;
  }

  /// Returns how many replicas meet the target if `pods` pods use `ratio` times as much.
  private int byRatio(double ratio, long pods) {
    return isTolerated(ratio) ? current : (int) Math.ceil(ratio * pods);
  }

  /// Returns the number of replicas for a metric whose target is a total for all pods.
  ///
  /// @param value the metric in thousandths
  /// @param target the target for the total
  /// @param ready how many pods are ready
  int byValue(long value, long target, int ready) {
    double ratio = (double) value / target;
    return current == 0 ? (int) Math.ceil(ratio) : byRatio(ratio, ready);
  }

  /// Returns the number of replicas for a metric whose target is an average for each pod.
  ///
  /// @param value the metric in thousandths
  /// @param target the target for each pod
  /// @param existing how many replicas there are
  int byShare(long value, long target, int existing) {
    return isTolerated(value / ((double) target * existing))
        ? existing
        : (int) Math.ceil((double) value / target);
  }
}

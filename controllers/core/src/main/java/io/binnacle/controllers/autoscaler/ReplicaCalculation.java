package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.autoscaler.UsageTarget.Usage;
import io.binnacle.spi.SpiException;
import io.binnacle.views.autoscaling.v2.HPAScalingRules;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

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
      HorizontalPodAutoscaler autoscaler, int current, double defaultTolerance) {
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

  /// Returns the number of replicas for a metric that is measured for each pod. For pods without
  /// the metric it assumes the value that leads to the smaller change.
  Proposal byPods(UsageTarget target, PodGroups pods) throws SpiException {
    Usage usage = target.usage(pods.values());
    boolean countsUnready = !pods.unready().isEmpty() && usage.ratio() > 1;
    if (!countsUnready && pods.missing().isEmpty()) {
      return new Proposal(
          isTolerated(usage.ratio()) ? current : (int) Math.ceil(usage.ratio() * pods.ready()),
          usage);
    }
    Map<String, Long> assumedValues = new HashMap<>(pods.values());
    if (usage.ratio() < 1) {
      pods.missing().forEach(pod -> assumedValues.put(pod, target.assumedUsage(pod)));
    } else if (usage.ratio() > 1) {
      pods.missing().forEach(pod -> assumedValues.put(pod, 0L));
    }
    if (countsUnready) {
      pods.unready().forEach(pod -> assumedValues.put(pod, 0L));
    }
    double ratio = target.usage(assumedValues).ratio();
    int replicas = (int) Math.ceil(ratio * assumedValues.size());
    // Assumed values must not reverse the direction of the scaling.
    boolean isReversed =
        (usage.ratio() < 1 && ratio > 1)
            || (usage.ratio() > 1 && ratio < 1)
            || (ratio < 1 && replicas > current)
            || (ratio > 1 && replicas < current);
    return new Proposal(isTolerated(ratio) || isReversed ? current : replicas, usage);
  }

  /// Returns the number of replicas for a metric whose target is a total for all pods.
  ///
  /// @param value the metric in thousandths
  /// @param target the target for the total
  /// @param ready how many pods are ready
  int byValue(long value, long target, int ready) {
    double ratio = (double) value / target;
    return isTolerated(ratio) ? current : (int) Math.ceil(ratio * ready);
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

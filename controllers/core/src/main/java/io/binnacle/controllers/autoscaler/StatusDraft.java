package io.binnacle.controllers.autoscaler;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.NullValue;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.binnacle.views.autoscaling.v2.MetricStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Builds the new status of an autoscaler. Confined to one thread.
final class StatusDraft {
  private static final String SCALED_TO_ZERO = "ScaledToZero";

  private final KubernetesFeatures features;
  private final Instant now;
  private HorizontalPodAutoscaler autoscaler;

  StatusDraft(HorizontalPodAutoscaler autoscaler, KubernetesFeatures features, Instant now) {
    this.features = features;
    this.autoscaler = autoscaler;
    this.now = now;
  }

  void setCondition(String type, String status, String reason, String message) {
    autoscaler = Conditions.with(autoscaler, Conditions.of(type, status, reason, message), now);
  }

  /// Whether the autoscaler may wake a workload without replicas. Since 1.36, it must have scaled
  /// the workload to zero itself; a user who does so pauses it instead.
  boolean mayScaleFromZero() {
    return VersionChange.HPA_SCALED_TO_ZERO_CONDITION.isIn(features)
        ? recordsScalingToZero() && Conditions.isTrue(autoscaler, SCALED_TO_ZERO)
        : autoscaler.spec().minReplicas().orElse(1) == 0;
  }

  private boolean recordsScalingToZero() {
    return VersionChange.HPA_SCALED_TO_ZERO_CONDITION.isIn(features)
        && FeatureGate.HPA_SCALE_TO_ZERO.isEnabledIn(features);
  }

  /// Records the number of replicas that the autoscaler has set.
  void recordRescale(int replicas) {
    if (!recordsScalingToZero()) {
      autoscaler = Conditions.without(autoscaler, SCALED_TO_ZERO);
    } else if (replicas == 0) {
      setCondition(
          SCALED_TO_ZERO,
          Conditions.TRUE,
          "ScaledToZero",
          "the HPA controller scaled the workload to zero");
    } else {
      setCondition(
          SCALED_TO_ZERO,
          Conditions.FALSE,
          "NotScaledToZero",
          "the HPA controller did not scale the workload to zero");
    }
  }

  /// Completes the status for a workload that has no replicas and must not get any.
  void finishPaused() {
    setCondition(
        "ScalingActive",
        Conditions.FALSE,
        "ScalingDisabled",
        "scaling is disabled since the replica count of the target is zero");
    if (!recordsScalingToZero()) {
      autoscaler = Conditions.without(autoscaler, SCALED_TO_ZERO);
    }
    finish(0, Optional.of(0), List.of());
  }

  /// Sets everything but the conditions.
  ///
  /// @param desired the number of replicas that was set; empty if none could be determined
  /// @param metrics the current metrics in the order of the specification
  void finish(int current, Optional<Integer> desired, List<MetricStatus> metrics) {
    HorizontalPodAutoscalerStatus before = autoscaler.status();
    boolean isScaled = desired.orElse(current) != current;
    HorizontalPodAutoscalerStatus status =
        new HorizontalPodAutoscalerStatus()
            .withObservedGeneration(
                FeatureGate.HPA_GENERATION.isEnabledIn(features)
                    ? Optional.of(autoscaler.metadata().generation())
                    : Optional.empty())
            .withLastScaleTime(isScaled ? Optional.of(now) : before.lastScaleTime())
            .withCurrentReplicas(current)
            .withDesiredReplicas(desired.orElse(before.desiredReplicas()))
            .withConditions(before.conditions());
    // The API server stores an empty list as null, and the same status must not be written again.
    autoscaler =
        autoscaler.withStatus(
            metrics.isEmpty()
                ? status.withJson(json -> json.with("currentMetrics", NullValue.NULL))
                : status.withCurrentMetrics(metrics));
  }

  /// Returns the autoscaler with its new status.
  HorizontalPodAutoscaler result() {
    return autoscaler;
  }
}

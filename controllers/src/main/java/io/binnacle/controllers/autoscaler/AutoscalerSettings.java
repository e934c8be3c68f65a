package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.Default;
import io.binnacle.spi.SpiException;
import java.time.Duration;

/// The settings of the controller, named like the flags of kube-controller-manager.
///
/// @param horizontalPodAutoscalerSyncPeriod how often the metrics of each autoscaler are read
/// @param horizontalPodAutoscalerDownscaleStabilization how long the controller looks back: it does
///   not scale down below the highest recommendation of this period. An autoscaler can override it
/// @param horizontalPodAutoscalerTolerance the minimum relative difference between a metric and its
///   target that leads to scaling
/// @param horizontalPodAutoscalerCpuInitializationPeriod for how long after its start the CPU usage
///   of a pod is ignored while the pod is not ready
/// @param horizontalPodAutoscalerInitialReadinessDelay the period after the start of a pod in which
///   changes of its readiness count as its initial readiness
public record AutoscalerSettings(
    @Default("15s") Duration horizontalPodAutoscalerSyncPeriod,
    @Default("5m") Duration horizontalPodAutoscalerDownscaleStabilization,
    @Default("0.1") double horizontalPodAutoscalerTolerance,
    @Default("5m") Duration horizontalPodAutoscalerCpuInitializationPeriod,
    @Default("30s") Duration horizontalPodAutoscalerInitialReadinessDelay) {

  /// @throws SpiException when the controller cannot work with these settings
  void check() throws SpiException {
    if (!horizontalPodAutoscalerSyncPeriod.isPositive()) {
      throw SpiException.misconfigured(
          "horizontal-pod-autoscaler-sync-period must be positive");
    }
  }
}

package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.Default;
import io.binnacle.spi.SpiException;
import java.time.Duration;

/// The settings of the controller, named like the flags of kube-controller-manager.
///
/// @param horizontalPodAutoscalerSyncPeriod how often to read the metrics of each
///   HorizontalPodAutoscaler (HPA)
/// @param horizontalPodAutoscalerDownscaleStabilization the stabilization window: the controller
///   does not scale below the highest recommendation in this period. An HPA can override it
/// @param horizontalPodAutoscalerTolerance the minimum relative difference between a metric and its
///   target that triggers scaling
/// @param horizontalPodAutoscalerCpuInitializationPeriod how long after a Pod starts its CPU usage
///   is ignored while it is not ready
/// @param horizontalPodAutoscalerInitialReadinessDelay how long after a Pod starts its readiness
///   changes count as initial readiness
/// @param useMetrics if false, the controller only keeps replicas within the bounds of each HPA;
///   false in a cluster dump, unless you enable `hollow-metrics-controller`
public record HpaSettings(
    @Default("15s") Duration horizontalPodAutoscalerSyncPeriod,
    @Default("5m") Duration horizontalPodAutoscalerDownscaleStabilization,
    @Default("0.1") double horizontalPodAutoscalerTolerance,
    @Default("5m") Duration horizontalPodAutoscalerCpuInitializationPeriod,
    @Default("30s") Duration horizontalPodAutoscalerInitialReadinessDelay,
    @Default("true") boolean useMetrics) {

  /// @throws SpiException when the controller cannot work with these settings
  void check() throws SpiException {
    if (!horizontalPodAutoscalerSyncPeriod.isPositive()) {
      throw SpiException.misconfigured("horizontal-pod-autoscaler-sync-period must be positive");
    }
  }
}

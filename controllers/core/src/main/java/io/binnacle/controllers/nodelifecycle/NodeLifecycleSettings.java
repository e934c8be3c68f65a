package io.binnacle.controllers.nodelifecycle;

import io.binnacle.spi.Default;
import java.time.Duration;

/// The settings, named as kube-controller-manager's flags.
///
/// @param nodeMonitorPeriod how often to check node heartbeats
/// @param nodeMonitorGracePeriod how long a node can miss heartbeats before its conditions become
///   `Unknown`
/// @param nodeStartupGracePeriod the grace period for a new node that has not reported its status
///   yet
/// @param nodeEvictionRate the number of nodes per second and zone that get a `NoExecute` taint
/// @param secondaryNodeEvictionRate the eviction rate in a large, unhealthy zone
/// @param largeClusterSizeThreshold the number of nodes above which a zone is large; a small,
///   unhealthy zone gets no `NoExecute` taints
/// @param unhealthyZoneThreshold the fraction of failed nodes at which a zone is unhealthy
public record NodeLifecycleSettings(
    @Default("5s") Duration nodeMonitorPeriod,
    @Default("50s") Duration nodeMonitorGracePeriod,
    @Default("1m") Duration nodeStartupGracePeriod,
    @Default("0.1") double nodeEvictionRate,
    @Default("0.01") double secondaryNodeEvictionRate,
    @Default("50") int largeClusterSizeThreshold,
    @Default("0.55") double unhealthyZoneThreshold) {
  public NodeLifecycleSettings {
    if (!nodeMonitorPeriod.isPositive()) {
      throw new IllegalArgumentException("node-monitor-period must be positive");
    }
  }
}

package io.binnacle.controllers.nodelifecycle;

import io.binnacle.spi.Default;
import java.time.Duration;

/// The settings, named as kube-controller-manager's flags.
///
/// @param nodeMonitorPeriod how often the heartbeats are checked
/// @param nodeMonitorGracePeriod how long a node may be silent before its conditions are unknown
/// @param nodeStartupGracePeriod the same for a new node, which has posted no status yet
/// @param nodeEvictionRate how many nodes of a zone get a `NoExecute` taint per second
/// @param secondaryNodeEvictionRate the same in a large zone where many nodes have failed
/// @param largeClusterSizeThreshold the number of nodes up to which a zone is small; a small zone
///   where many nodes have failed gets no `NoExecute` taints
/// @param unhealthyZoneThreshold the fraction of a zone's nodes that must have failed to count as
///   many
record NodeLifecycleSettings(
    @Default("5s") Duration nodeMonitorPeriod,
    @Default("50s") Duration nodeMonitorGracePeriod,
    @Default("1m") Duration nodeStartupGracePeriod,
    @Default("0.1") double nodeEvictionRate,
    @Default("0.01") double secondaryNodeEvictionRate,
    @Default("50") int largeClusterSizeThreshold,
    @Default("0.55") double unhealthyZoneThreshold) {
  NodeLifecycleSettings {
    if (!nodeMonitorPeriod.isPositive()) {
      throw new IllegalArgumentException("node-monitor-period must be positive");
    }
  }
}

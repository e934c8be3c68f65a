package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.controllers.common.node.ParsedNode;

/// Counts the devices behind the extended resources that DeviceClasses provide, during one attempt
/// to schedule a pod.
@FunctionalInterface
public interface DeviceCounter {
  /// Finds no devices.
  DeviceCounter NONE = (_, _) -> Count.ZERO;

  /// @param total how many devices a node can use
  /// @param allocated how many of these devices ResourceClaims have
  record Count(long total, long allocated) {
    public static final Count ZERO = new Count(0, 0);
  }

  Count count(String resource, ParsedNode node);
}

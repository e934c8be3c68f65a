package io.binnacle.controllers.scheduler.framework;

import java.util.List;

/// Why a pod cannot run on a node.
///
/// @param reasons the texts for Events
/// @param isUnresolvable whether the pod could not run there even if all other pods were evicted
public record Rejection(List<String> reasons, boolean isUnresolvable) {

  /// Returns a rejection that evictions of other pods can resolve.
  public static Rejection resolvable(String reason) {
    return new Rejection(List.of(reason), /* isUnresolvable= */ false);
  }

  /// Returns a rejection that evictions of other pods cannot resolve.
  public static Rejection unresolvable(String reason) {
    return new Rejection(List.of(reason), /* isUnresolvable= */ true);
  }
}

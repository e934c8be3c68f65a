package io.binnacle.spi.scheduler;

/// Why a pod cannot run on a node.
///
/// @param reason follows the number of such nodes in the pod's Event, as in `3 node(s) were in
///   maintenance`, so it should not name the node
/// @param isUnresolvable whether preemption cannot help on this node
public record Rejection(String reason, boolean isUnresolvable) {
  /// Returns a rejection that preempting pods on the node might resolve (`Unschedulable`).
  public static Rejection resolvable(String reason) {
    return new Rejection(reason, /* isUnresolvable= */ false);
  }

  /// Returns a rejection that preemption cannot resolve (`UnschedulableAndUnresolvable`).
  public static Rejection unresolvable(String reason) {
    return new Rejection(reason, /* isUnresolvable= */ true);
  }
}

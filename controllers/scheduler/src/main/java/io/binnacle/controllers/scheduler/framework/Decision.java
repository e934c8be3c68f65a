package io.binnacle.controllers.scheduler.framework;

/// The result of the search for a node.
public sealed interface Decision {
  /// The best node for the pod.
  record Fits(String node) implements Decision {}

  /// The pod fits on no node now.
  ///
  /// @param filters the filters for this pod, by which preemption finds out whether evictions would
  ///   help
  record Unschedulable(Diagnosis diagnosis, Filters filters) implements Decision {}
}

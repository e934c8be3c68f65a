package io.binnacle.controllers.daemonset;

/// Whether a node must have a pod of a DaemonSet.
enum Placement {
  MUST_RUN,
  /// The node gets no new pod, but keeps an existing one.
  MAY_STAY,
  MUST_NOT_RUN
}

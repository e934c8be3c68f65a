package io.binnacle.controllers.scheduler.framework;

/// A plugin cannot tell whether a pod fits on a node. The pod then gets none, even if another fits,
/// so that its owner notices; it is tried again after a backoff.
public final class SchedulingException extends RuntimeException {
  /// @param message for the pod's condition and Event
  public SchedulingException(String message) {
    super(message);
  }

  /// @param message for the pod's condition and Event
  public SchedulingException(String message, Throwable cause) {
    super(message, cause);
  }
}

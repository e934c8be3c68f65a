package io.binnacle.embedded;

/// A control plane could not be started, or could not do what it was asked to. The message says why
/// and what to do.
public final class ControlPlaneException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ControlPlaneException(String message) {
    super(message);
  }

  public ControlPlaneException(String message, Throwable cause) {
    super(message, cause);
  }
}

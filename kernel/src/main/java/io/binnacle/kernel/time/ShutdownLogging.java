package io.binnacle.kernel.time;

import org.slf4j.event.Level;

/// Chooses the log level for failures of background threads. A stopping server interrupts these
/// threads, so that their work fails. Such failures are expected and not logged as warnings.
public final class ShutdownLogging {
  private ShutdownLogging() {}

  /// Returns the level at which the current thread logs a failure.
  public static Level failureLevel() {
    return Thread.currentThread().isInterrupted() ? Level.DEBUG : Level.WARN;
  }
}

package io.binnacle.cluster.presence;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Renews a lease at an interval while the server runs, and releases it when the server stops.
final class RenewalLoop {
  private static final Logger LOG = LoggerFactory.getLogger(RenewalLoop.class);

  private static final String NO_FAILURE = "";

  private RenewalLoop() {}

  @FunctionalInterface
  interface Step {
    void run() throws SpiException;
  }

  /// Runs until interrupted.
  ///
  /// @param time measures the interval
  /// @param message the log message for a failed step
  /// @param renew runs at once and after every interval
  /// @param release runs at the end
  static void run(ServerTime time, Duration interval, String message, Step renew, Step release)
      throws InterruptedException {
    String lastCause = NO_FAILURE;
    try {
      while (true) {
        lastCause = runLoggingErrors(renew, message, lastCause);
        time.rest(interval);
      }
    } finally {
      // The interrupt that ends the loop must not interrupt the release.
      boolean interrupted = Thread.interrupted();
      runLoggingErrors(release, message, NO_FAILURE);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /// Runs a step, and logs its failure unless the last step failed for the same cause.
  ///
  /// @return the cause of the failure, or [#NO_FAILURE]
  private static String runLoggingErrors(Step step, String message, String lastCause) {
    try {
      step.run();
      return NO_FAILURE;
    } catch (ApiException | SpiException e) {
      String cause = String.valueOf(e.getMessage());
      if (!cause.equals(lastCause)) {
        LOG.atLevel(ShutdownLogging.failureLevel()).addKeyValue("cause", cause).log(message);
      }
      return cause;
    }
  }
}

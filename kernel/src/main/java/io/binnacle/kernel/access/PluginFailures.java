package io.binnacle.kernel.access;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.spi.SpiException;
import org.slf4j.event.Level;

/// Classifies the failures of authenticators and authorizers.
final class PluginFailures {
  private static final int SERVICE_UNAVAILABLE = 503;

  private PluginFailures() {}

  /// While the server starts or its store is unavailable, every request fails in the same way. The
  /// response and the health checks report that, and a warning for each would flood the log.
  static Level logLevel(SpiException failure) {
    boolean isServerUnavailable =
        ApiException.causeOf(failure)
            .filter(cause -> cause.status().code() == SERVICE_UNAVAILABLE)
            .isPresent();
    return isServerUnavailable || PluginFailureLog.hasReported(failure) ? Level.DEBUG : Level.WARN;
  }
}

package io.binnacle.kernel.request;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.plugin.PluginFailureLog;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the server errors that have a cause. An outage or a full store fails every request alike,
/// so each of these statuses gets one line a minute. Thread-safe.
public final class FailedRequestLog {
  private static final Logger LOG = LoggerFactory.getLogger(ErrorResponses.class);

  private final LogRateLimiter<Integer> statuses;

  public FailedRequestLog(LongSupplier nanoTime) {
    this.statuses = new LogRateLimiter<>(nanoTime);
  }

  /// @param key how the log identifies the request, such as `auditId`
  public void log(ApiException failure, String key, String request) {
    int status = failure.status().code();
    if (status < 500 || failure.getCause() == null || PluginFailureLog.hasReported(failure)) {
      return;
    }
    if (status != 503 && status != 504 && status != 507) {
      LOG.atError().setCause(failure).addKeyValue(key, request).log("request failed");
    } else if (statuses.tryAcquire(status)) {
      LOG.atWarn()
          .addKeyValue("status", status)
          .addKeyValue("cause", failure.getMessage())
          .addKeyValue(key, request)
          .log("request failed; this status is logged at most once a minute");
    }
  }
}

package io.binnacle.admission.webhook;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Logs failed calls of webhooks. A broken webhook fails every request that it matches, so the same
/// failure is a warning only once a minute. Thread-safe.
final class WebhookFailureLog {
  // Users may have set a level for this name.
  private static final Logger LOG = LoggerFactory.getLogger(FailurePolicy.class);

  private final LogRateLimiter<Failure> warnings;

  private record Failure(String webhookId, String reason) {}

  WebhookFailureLog(LongSupplier nanoTime) {
    this.warnings = new LogRateLimiter<>(nanoTime);
  }

  void log(Webhook webhook, String reason) {
    LOG.atLevel(nextLevel(webhook.id(), reason))
        .addKeyValue("webhook", webhook.name())
        .addKeyValue("configuration", webhook.configuration())
        .addKeyValue("reason", reason)
        .log(
            webhook.failsOpen()
                ? "an admission webhook failed; its failurePolicy allows the request"
                : "an admission webhook failed; its failurePolicy rejects the request");
  }

  /// Records a failure, and returns the level at which it is logged.
  Level nextLevel(String webhookId, String reason) {
    return warnings.tryAcquire(new Failure(webhookId, reason)) ? Level.WARN : Level.DEBUG;
  }
}

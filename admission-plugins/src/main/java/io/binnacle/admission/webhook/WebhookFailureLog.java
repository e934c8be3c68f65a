package io.binnacle.admission.webhook;

import io.binnacle.apimachinery.cache.LruMap;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Logs failed calls of webhooks. A broken webhook fails every request that it matches, so the same
/// failure is a warning only once a minute. Thread-safe.
final class WebhookFailureLog {
  // Users may have set a level for this name.
  private static final Logger LOG = LoggerFactory.getLogger(FailurePolicy.class);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
  private static final int REMEMBERED_FAILURES = 1_000;

  private final LongSupplier nanoTime;
  private final Map<Failure, Long> warnedAt = new LruMap<>(REMEMBERED_FAILURES);

  private record Failure(String webhookId, String reason) {}

  WebhookFailureLog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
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
  synchronized Level nextLevel(String webhookId, String reason) {
    Failure failure = new Failure(webhookId, reason);
    long now = nanoTime.getAsLong();
    Long last = warnedAt.get(failure);
    if (last != null && now - last < WARNING_INTERVAL.toNanos()) {
      return Level.DEBUG;
    }
    warnedAt.put(failure, now);
    return Level.WARN;
  }
}

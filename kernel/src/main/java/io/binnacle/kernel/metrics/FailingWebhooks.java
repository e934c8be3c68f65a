package io.binnacle.kernel.metrics;

import io.binnacle.spi.admission.WebhookCall;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// The admission webhooks whose last call has failed, which counters cannot tell. Thread-safe.
public final class FailingWebhooks {
  /// A webhook that was fixed may not be called again for a long time.
  private static final Duration REMEMBERED_FOR = Duration.ofMinutes(5);

  private final LongSupplier nanoTime;
  private final Map<Webhook, Long> failedAt = new ConcurrentHashMap<>();

  /// A webhook as the metrics identify it.
  public record Webhook(String name, boolean isValidating) {}

  public FailingWebhooks(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  public void record(WebhookCall call, boolean isValidating) {
    Webhook webhook = new Webhook(call.webhook(), isValidating);
    switch (call.result()) {
      case ALLOWED, DENIED -> failedAt.remove(webhook);
      case FAILED_CLOSED, FAILED_OPEN, SERVER_ERROR -> failedAt.put(webhook, nanoTime.getAsLong());
    }
  }

  /// Returns the webhooks whose last call was recent and has failed.
  public Set<Webhook> current() {
    long now = nanoTime.getAsLong();
    failedAt.values().removeIf(time -> now - time > REMEMBERED_FOR.toNanos());
    return Set.copyOf(failedAt.keySet());
  }
}

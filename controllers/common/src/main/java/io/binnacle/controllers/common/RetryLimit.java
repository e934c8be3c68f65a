package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.Optional;

/// Limits the backoff after a failed reconciliation. A reconciliation that throws cannot return
/// when it is due again, so a deadline would otherwise pass unnoticed. Thread-safe.
public final class RetryLimit {
  private volatile Optional<ReconcileQueue> queue = Optional.empty();

  public void setQueue(ReconcileQueue reconcileQueue) {
    queue = Optional.of(reconcileQueue);
  }

  /// Retries a key after `delay` at the latest. Ignores a time that has passed, which would disable
  /// the backoff.
  public void retryWithin(ObjectKey key, Duration delay) {
    if (delay.isPositive()) {
      queue.ifPresent(keys -> keys.addAfter(key, delay));
    }
  }
}

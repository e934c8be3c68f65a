package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Delays the reconciliation of changed keys, so that the changes of a rollout are written
/// together. Thread-safe.
public final class BatchPeriod {
  private final Duration period;
  private volatile @Nullable ReconcileQueue queue;

  /// @param period 0 to reconcile keys immediately
  public BatchPeriod(Duration period) {
    this.period = period;
  }

  /// Must be called before the first change.
  public void setQueue(ReconcileQueue queue) {
    this.queue = queue;
  }

  /// Returns the keys to reconcile immediately, and queues the others for later.
  public Collection<ObjectKey> delay(Collection<ObjectKey> keys) {
    ReconcileQueue later = queue;
    if (period.isZero() || later == null) {
      return keys;
    }
    keys.forEach(key -> later.addAfter(key, period));
    return List.of();
  }
}

package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/// Delays the reconciliation of changed keys, so that one write covers many changes. Without a
/// configured period, it does so only while changes arrive faster than a controller should write.
/// kube-controller-manager gets that effect from its limit of 20 requests a second. Thread-safe.
public final class BatchPeriod {
  /// Less than a second, so that a test that waits for an idle control plane also waits for this.
  static final Duration UNDER_LOAD = Duration.ofMillis(900);

  /// How many changes in quick succession are not delayed.
  static final int BURST = 200;

  /// Changes at this interval, or less often, are never delayed.
  private static final long INTERVAL_MILLIS = 20;

  /// Limits how long changes are still delayed after the load has ended.
  private static final long MAX_EXCESS_MILLIS = 1000;

  private final Duration period;
  private final Clock clock;
  private final ReconcileQueue queue;

  /// When the recent changes would end if they were one interval apart. Guarded by this.
  private long busyUntil;

  /// @param period 0 to delay keys only under load
  public BatchPeriod(Duration period, Clock clock, ReconcileQueue queue) {
    this.period = period;
    this.clock = clock;
    this.queue = queue;
  }

  /// Returns the keys to reconcile immediately, and queues the others for later.
  public Collection<ObjectKey> delay(Collection<ObjectKey> keys) {
    if (keys.isEmpty() || (period.isZero() && !countChange())) {
      return keys;
    }
    for (ObjectKey key : keys) {
      queue.addAfter(key, period.isZero() ? UNDER_LOAD : period);
    }
    return List.of();
  }

  /// Returns a trigger that delays the keys for updates and deletions. New objects are exempt: the
  /// controller has usually created them itself, and must continue without a pause.
  public Trigger delayUpdates(Trigger trigger) {
    return new Trigger(
        trigger.resource(),
        (before, after) -> {
          Collection<ObjectKey> keys = trigger.keys().of(before, after);
          return before.isPresent() ? delay(keys) : keys;
        });
  }

  /// Counts a change, and returns whether there have been too many.
  private synchronized boolean countChange() {
    long now = clock.millis();
    long limit = now + BURST * INTERVAL_MILLIS;
    busyUntil = Math.min(Math.max(busyUntil, now) + INTERVAL_MILLIS, limit + MAX_EXCESS_MILLIS);
    return busyUntil > limit;
  }
}

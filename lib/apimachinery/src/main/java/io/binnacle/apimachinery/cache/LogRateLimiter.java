package io.binnacle.apimachinery.cache;

import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

/// Lets a repeating failure be logged once a minute. Thread-safe.
///
/// @param <K> identifies a failure
public final class LogRateLimiter<K> {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final int REMEMBERED_FAILURES = 1_000;

  private final LongSupplier nanoTime;
  private final Map<K, Long> loggedAt = new LruMap<>(REMEMBERED_FAILURES);

  public LogRateLimiter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Returns whether to log a failure now, and if so, starts its next interval.
  public synchronized boolean tryAcquire(K failure) {
    long now = nanoTime.getAsLong();
    Long last = loggedAt.get(failure);
    if (last != null && now - last < INTERVAL.toNanos()) {
      return false;
    }
    loggedAt.put(failure, now);
    return true;
  }
}

package io.binnacle.audit;

import io.binnacle.audit.BatchOptions.Throttle;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Limits how often batches are written, by a token bucket. [#await] is called by one thread.
final class BatchThrottle {
  private final Throttle limit;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private double tokens;
  private long refilled = System.nanoTime();

  BatchThrottle(Throttle limit) {
    this.limit = limit;
    this.tokens = limit.burst();
  }

  /// Waits until another batch may be written.
  void await() throws InterruptedException {
    if (limit.perSecond() <= 0) {
      return;
    }
    long now = System.nanoTime();
    tokens = Math.min(limit.burst(), tokens + (now - refilled) * limit.perSecond() / 1e9) - 1;
    refilled = now;
    if (tokens < 0) {
      stopped.await((long) (-tokens / limit.perSecond() * 1e9), TimeUnit.NANOSECONDS);
    }
  }

  /// Ends the limit, since the server stops.
  void stop() {
    stopped.countDown();
  }
}

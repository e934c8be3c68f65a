package io.binnacle.cluster.join;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.exchange.Response;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Limits how many joins run at once. Anybody can send them, and API priority and fairness does not
/// see them. Thread-safe.
final class JoinLimiter {
  private static final int RETRY_SECONDS = 1;

  private final Semaphore permits;
  private final Duration maxWait;

  JoinLimiter(int maxConcurrent, Duration maxWait) {
    this.permits = new Semaphore(maxConcurrent, /* fair= */ true);
    this.maxWait = maxWait;
  }

  /// @throws io.binnacle.apimachinery.error.ApiException 429 if the join cannot start in time
  Response run(Supplier<Response> join) {
    if (!acquire()) {
      throw ApiErrors.tooManyRequests("too many concurrent joins; try again", RETRY_SECONDS);
    }
    try {
      return join.get();
    } finally {
      permits.release();
    }
  }

  private boolean acquire() {
    try {
      return permits.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

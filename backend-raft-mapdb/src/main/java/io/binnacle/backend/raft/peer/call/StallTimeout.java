package io.binnacle.backend.raft.peer.call;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/// A timeout that begins again whenever there is progress. Used by one thread.
public final class StallTimeout {
  private final Duration limit;
  private final LongSupplier progress;
  private long lastProgress;
  private long lastProgressAt = System.nanoTime();

  /// @param progress returns a number that changes whenever there is progress
  public StallTimeout(Duration limit, LongSupplier progress) {
    this.limit = limit;
    this.progress = progress;
    this.lastProgress = progress.getAsLong();
  }

  /// Returns whether there was no progress for the whole limit.
  public boolean hasExpired() {
    long newProgress = progress.getAsLong();
    if (newProgress != lastProgress) {
      lastProgress = newProgress;
      lastProgressAt = System.nanoTime();
    }
    return System.nanoTime() - lastProgressAt > limit.toNanos();
  }

  /// Waits for a result for as long as there is progress.
  public <T> T await(Future<T> result)
      throws InterruptedException, ExecutionException, TimeoutException {
    while (true) {
      try {
        return result.get(1, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        if (hasExpired()) {
          throw e;
        }
      }
    }
  }
}

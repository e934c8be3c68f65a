package io.binnacle.clients.http;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A timeout: runs actions when its time has passed, unless it is cancelled before. The actions
/// must not block. Thread-safe.
///
/// Most timeouts are cancelled early. All share one timer of the JVM, which is set to the earliest
/// of them: setting and cancelling a timer for each request would wake a thread twice.
final class Timeout implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Timeout.class);
  private static final Set<Timeout> WAITING = ConcurrentHashMap.newKeySet();

  /// When the JVM's timer runs next, as `System.nanoTime` counts from [#ORIGIN].
  private static final AtomicLong NEXT_CHECK = new AtomicLong(Long.MAX_VALUE);

  private static final long ORIGIN = System.nanoTime();

  private final long end;

  /// Completes with true when the time has passed, or with false when the timeout is cancelled.
  private final CompletableFuture<Boolean> expired = new CompletableFuture<>();

  private Timeout(long end) {
    this.end = end;
  }

  static Timeout after(Duration time) {
    Timeout timeout = new Timeout(now() + time.toNanos());
    WAITING.add(timeout);
    checkAt(timeout.end);
    return timeout;
  }

  private static long now() {
    return System.nanoTime() - ORIGIN;
  }

  private static void checkAt(long time) {
    for (long next = NEXT_CHECK.get(); time < next; next = NEXT_CHECK.get()) {
      if (NEXT_CHECK.compareAndSet(next, time)) {
        var _ =
            new CompletableFuture<Boolean>()
                .completeOnTimeout(true, Math.max(0, time - now()), TimeUnit.NANOSECONDS)
                .thenRun(Timeout::check);
        return;
      }
    }
  }

  private static void check() {
    // First, so that a timeout that is added meanwhile sets the next check itself.
    NEXT_CHECK.set(Long.MAX_VALUE);
    long now = now();
    long next = Long.MAX_VALUE;
    for (Timeout timeout : WAITING) {
      if (timeout.end <= now) {
        WAITING.remove(timeout);
        timeout.expired.complete(true);
      } else {
        next = Math.min(next, timeout.end);
      }
    }
    checkAt(next);
  }

  /// Adds an action, which runs at once if the time has passed.
  void thenRun(Runnable action) {
    var _ =
        expired.thenAccept(
            hasExpired -> {
              if (hasExpired) {
                run(action);
              }
            });
  }

  private static void run(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException failed) {
      LOG.atWarn().setCause(failed).log("cannot abort a request that has timed out");
    }
  }

  /// Cancels the timeout.
  ///
  /// @return false if the time had passed before
  boolean cancel() {
    WAITING.remove(this);
    expired.complete(false);
    return !expired.join();
  }

  @Override
  public void close() {
    cancel();
  }
}

package io.binnacle.clients.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

  /// Guarded by this object, like the state.
  private final List<Runnable> actions = new ArrayList<>(1);

  private State state = State.WAITING;

  private enum State {
    WAITING,
    EXPIRED,
    CANCELLED
  }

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
        timeout.expire();
      } else {
        next = Math.min(next, timeout.end);
      }
    }
    checkAt(next);
  }

  private void expire() {
    List<Runnable> due;
    synchronized (this) {
      WAITING.remove(this);
      if (state != State.WAITING) {
        return;
      }
      state = State.EXPIRED;
      due = List.copyOf(actions);
    }
    for (Runnable action : due) {
      try {
        action.run();
      } catch (RuntimeException failed) {
        // The other timeouts must still run.
        LOG.atWarn().setCause(failed).log("cannot abort a request that has timed out");
      }
    }
  }

  /// Adds an action, which runs at once if the time has passed.
  void thenRun(Runnable action) {
    synchronized (this) {
      if (state != State.EXPIRED) {
        actions.add(action);
        return;
      }
    }
    action.run();
  }

  /// Cancels the timeout.
  ///
  /// @return false if the time had passed before
  synchronized boolean cancel() {
    if (state == State.EXPIRED) {
      return false;
    }
    state = State.CANCELLED;
    WAITING.remove(this);
    return true;
  }

  @Override
  public void close() {
    cancel();
  }
}

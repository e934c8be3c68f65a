package io.binnacle.threads;

import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Timeouts for waits that nearly always end in time. The JDK wakes its timer thread when such a
/// timeout begins and again when it is canceled, which costs more than a short wait itself. This
/// thread wakes only at the earliest deadline that it has seen, and ends if none is left then.
/// Thread-safe.
public final class Timeouts {
  /// Keeps deadlines comparable by their difference.
  private static final long LONGEST_NANOS = Long.MAX_VALUE / 4;

  private static final AtomicLong SEQUENCE = new AtomicLong();
  private static final ConcurrentSkipListSet<Timeout> PENDING =
      new ConcurrentSkipListSet<>(
          (a, b) ->
              a.deadline() == b.deadline()
                  ? Long.compare(a.number(), b.number())
                  : Long.signum(a.deadline() - b.deadline()));

  /// Null without a thread. Changed only with the monitor of the class.
  private static volatile @Nullable Check nextCheck;

  private record Timeout(long deadline, long number, Runnable action) {}

  private record Check(Thread thread, long time) {}

  private Timeouts() {}

  /// Like [LockSupport#parkNanos(Object, long)], and may also return early.
  public static void park(Object blocker, long nanos) {
    Thread waiter = Thread.currentThread();
    if (!waiter.isVirtual()) {
      LockSupport.parkNanos(blocker, nanos);
      return;
    }
    Timeout timeout = add(nanos, () -> LockSupport.unpark(waiter));
    try {
      // If `add` has had to wait, that may have used up the timer's permit.
      if (timeout.deadline() - System.nanoTime() > 0) {
        LockSupport.park(blocker);
      }
    } finally {
      PENDING.remove(timeout);
    }
  }

  /// Like [CompletableFuture#orTimeout]. After a timeout, the dependent actions run on the timer's
  /// thread, so they must not block.
  public static <T> CompletableFuture<T> limit(CompletableFuture<T> future, Duration time) {
    if (!future.isDone()) {
      Timeout timeout =
          add(
              TimeUnit.NANOSECONDS.convert(time),
              () -> future.completeExceptionally(new TimeoutException()));
      var _ = future.whenComplete((_, _) -> PENDING.remove(timeout));
    }
    return future;
  }

  private static Timeout add(long nanos, Runnable action) {
    long deadline = System.nanoTime() + Math.min(nanos, LONGEST_NANOS);
    Timeout timeout = new Timeout(deadline, SEQUENCE.incrementAndGet(), action);
    PENDING.add(timeout);
    if (!isCheckedBy(deadline)) {
      checkBy(deadline);
    }
    return timeout;
  }

  private static boolean isCheckedBy(long deadline) {
    Check check = nextCheck;
    return check != null && check.time() - deadline <= 0;
  }

  private static synchronized void checkBy(long deadline) {
    Check check = nextCheck;
    if (check == null) {
      Thread thread =
          Thread.ofPlatform()
              .daemon()
              .name("timeouts")
              .inheritInheritableThreadLocals(false)
              .start(Timeouts::run);
      nextCheck = new Check(thread, deadline);
    } else if (!isCheckedBy(deadline)) {
      nextCheck = new Check(check.thread(), deadline);
      LockSupport.unpark(check.thread());
    }
  }

  private static void run() {
    while (true) {
      try {
        Check check = plan();
        if (check == null) {
          return;
        }
        LockSupport.parkNanos(check.time() - System.nanoTime());
        runDue();
      } catch (OutOfMemoryError e) {
        // The timeouts are still pending, and no other thread would run them.
      }
    }
  }

  private static void runDue() {
    for (Timeout timeout : PENDING) {
      if (timeout.deadline() - System.nanoTime() > 0) {
        return;
      }
      timeout.action().run();
      PENDING.remove(timeout);
    }
  }

  /// Returns the next check; null if the thread must end. A check stays planned after its timeout
  /// is canceled, because later timeouts then need not wake the thread.
  private static synchronized @Nullable Check plan() {
    Check last = nextCheck;
    if (last != null && last.time() - System.nanoTime() > 0) {
      return last;
    }
    // First, so that a timeout which this method does not find calls `checkBy`.
    nextCheck = null;
    Iterator<Timeout> earliest = PENDING.iterator();
    if (earliest.hasNext()) {
      nextCheck = new Check(Thread.currentThread(), earliest.next().deadline());
    }
    return nextCheck;
  }
}

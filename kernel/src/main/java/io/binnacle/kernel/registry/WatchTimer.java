package io.binnacle.kernel.registry;

import io.binnacle.kernel.time.ServerTime;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Runs delayed actions for all watches on one thread. Thread-safe.
final class WatchTimer implements AutoCloseable {
  private final ScheduledThreadPoolExecutor timer;
  private final ServerTime time;

  /// @param time provides the conditions on which readers wait for events
  WatchTimer(ServerTime time) {
    this.time = time;
    timer = new ScheduledThreadPoolExecutor(1, Thread.ofVirtual().name("watch-timer").factory());
    timer.setRemoveOnCancelPolicy(true);
    // Actions that are scheduled while the server stops are dropped.
    timer.setRejectedExecutionHandler((_, _) -> {});
  }

  /// Returns a condition on which a reader waits for events.
  Condition readerCondition(ReentrantLock lock) {
    return time.idleCondition(lock);
  }

  /// @param action must be quick and must not block
  Future<?> runAfter(long nanos, Runnable action) {
    return timer.schedule(() -> runReporting(action), nanos, TimeUnit.NANOSECONDS);
  }

  /// Runs an action and reports an `Error`. The executor alone would ignore it, and a watch would
  /// wait for ever.
  private static void runReporting(Runnable action) {
    try {
      action.run();
    } catch (Error e) {
      Thread self = Thread.currentThread();
      self.getUncaughtExceptionHandler().uncaughtException(self, e);
      throw e;
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}

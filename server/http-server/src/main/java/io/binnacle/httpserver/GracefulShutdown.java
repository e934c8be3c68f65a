package io.binnacle.httpserver;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Lets running requests finish when the server stops: refuses new ones, ends long-running ones,
/// such as watches, and waits for the others. Thread-safe.
final class GracefulShutdown {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

  private final Set<LongRunningRequest> longRunning = ConcurrentHashMap.newKeySet();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition idle = lock.newCondition();
  private int running;
  private boolean refusing;
  private volatile boolean draining;

  /// A watch, a proxied response or an upgraded connection. Closed when it has ended by itself.
  final class LongRunningRequest implements AutoCloseable {
    private final Runnable end;

    private LongRunningRequest(Runnable end) {
      this.end = end;
    }

    @Override
    public void close() {
      longRunning.remove(this);
    }
  }

  /// Counts a request, unless it must be refused since the server is stopping.
  ///
  /// @return whether the request may run; then [#requestEnded] must follow
  boolean tryStartRequest() {
    lock.lock();
    try {
      if (!refusing) {
        running++;
      }
      return !refusing;
    } finally {
      lock.unlock();
    }
  }

  void requestEnded() {
    lock.lock();
    try {
      if (--running == 0) {
        idle.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Refuses all requests that come from now on.
  ///
  /// @return whether a request is still running
  boolean refuseRequests() {
    lock.lock();
    try {
      refusing = true;
      return running > 0;
    } finally {
      lock.unlock();
    }
  }

  /// Registers a long-running request, which must be ended for the server to stop.
  ///
  /// @param end ends the request; called when the server stops, or at once if it is already
  ///   stopping
  LongRunningRequest register(Runnable end) {
    LongRunningRequest registered = new LongRunningRequest(end);
    longRunning.add(registered);
    if (draining) {
      end.run();
    }
    return registered;
  }

  /// Ends the long-running requests and waits for the others, for a few seconds at most.
  void drain() {
    draining = true;
    longRunning.forEach(registered -> registered.end.run());
    long remaining = DRAIN_TIMEOUT.toNanos();
    lock.lock();
    try {
      while (running > 0 && remaining > 0) {
        remaining = idle.awaitNanos(remaining);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }
}

package io.binnacle.httpserver;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Lets running requests finish when the server stops: refuses new ones, ends long-running ones,
/// such as watches, and waits for the others. Thread-safe.
final class GracefulShutdown {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

  private final Set<LongRunningRequest> longRunning = ConcurrentHashMap.newKeySet();

  /// Opens when no request is running, and no new one can start.
  private final CountDownLatch idle = new CountDownLatch(1);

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
  synchronized boolean tryStartRequest() {
    if (!refusing) {
      running++;
    }
    return !refusing;
  }

  synchronized void requestEnded() {
    if (--running == 0 && refusing) {
      idle.countDown();
    }
  }

  /// Refuses all requests that come from now on.
  ///
  /// @return whether a request is still running
  synchronized boolean refuseRequests() {
    refusing = true;
    if (running == 0) {
      idle.countDown();
    }
    return running > 0;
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

  /// Ends the long-running requests and waits for the others, for a few seconds at most. Must
  /// follow [#refuseRequests].
  void drain() {
    draining = true;
    longRunning.forEach(registered -> registered.end.run());
    try {
      var _ = idle.await(DRAIN_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

package io.binnacle.httpserver;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the timeouts of a server's clients periodically. [#start] and [#stop] must be called
/// alternately, never at the same time.
final class TimeoutChecks {
  private static final Logger LOG = LoggerFactory.getLogger(TimeoutChecks.class);
  private static final int INTERVAL_MILLIS = 500;

  private final List<Runnable> checks = new CopyOnWriteArrayList<>();

  /// Ends the current thread. An interrupt would also reach the callbacks of failed requests.
  private CountDownLatch stop = new CountDownLatch(0);

  void add(Runnable check) {
    checks.add(check);
  }

  void start() {
    CountDownLatch stopped = new CountDownLatch(1);
    stop = stopped;
    Thread.ofVirtual().name("http-timeouts").start(() -> checkUntil(stopped));
  }

  void stop() {
    stop.countDown();
  }

  private void checkUntil(CountDownLatch stopped) {
    try {
      while (!stopped.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        checks.forEach(TimeoutChecks::run);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void run(Runnable check) {
    try {
      check.run();
    } catch (RuntimeException | Error e) {
      // If this were thrown, all checks would stop.
      LOG.atError().setCause(e).log("client timeout check failed");
    }
  }
}

package io.binnacle.httpserver;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the timeouts of a server's clients periodically, but only while it has connections.
final class TimeoutChecks implements ConnectionListener {
  private static final Logger LOG = LoggerFactory.getLogger(TimeoutChecks.class);
  private static final int INTERVAL_MILLIS = 500;

  private final List<Runnable> checks;

  /// Ends the current thread. An interrupt would also reach the callbacks of failed requests.
  private CountDownLatch stop = new CountDownLatch(0);

  TimeoutChecks(Runnable... checks) {
    this.checks = List.of(checks);
  }

  @Override
  public void firstConnectionOpened() {
    CountDownLatch stopped = new CountDownLatch(1);
    stop = stopped;
    Thread.ofVirtual().name("http-timeouts").start(() -> checkUntil(stopped));
  }

  @Override
  public void lastConnectionClosed() {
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

package io.binnacle.httpserver;

import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Leaves new connections in the operating system's queue while many handshakes of a port wait for
/// the CPU. If thousands began at once, all would time out or be evicted before any had ended.
/// Handshakes that wait for their clients do not count, so silent clients delay nobody.
/// Thread-safe.
final class HandshakePacing {
  static final int MAX_STEPS = 128;

  /// Lets requests and the handshakes that have begun overtake the others.
  private final Semaphore turns =
      new Semaphore(4 * Runtime.getRuntime().availableProcessors(), /* fair= */ true);

  private final Duration longestPause;

  /// Guarded by this.
  private int steps;

  /// @param longestPause keeps the port accepting connections, and able to stop, if steps never end
  HandshakePacing(Duration longestPause) {
    this.longestPause = longestPause;
  }

  /// Notes that the server has work to do for a new connection.
  synchronized void beginStep() {
    steps++;
  }

  synchronized void endStep() {
    // Jetty can report a connection both as opened and as failed.
    steps = Math.max(0, steps - 1);
    if (steps < MAX_STEPS) {
      notifyAll();
    }
  }

  /// Returns a task that counts as a step from now until it has had its turn.
  Runnable asStep(Runnable task) {
    beginStep();
    return () -> {
      turns.acquireUninterruptibly();
      try {
        task.run();
      } finally {
        turns.release();
        endStep();
      }
    };
  }

  /// Waits until the server has time for another connection.
  synchronized void awaitRoom() throws InterruptedException {
    Deadline deadline = Deadline.after(longestPause);
    while (steps >= MAX_STEPS && !deadline.passed()) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
    }
  }
}

package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Waits for what a server does in the background.
final class Polling {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Polling() {}

  /// Something that may fail to be asked.
  @FunctionalInterface
  interface Condition {
    boolean holds() throws Exception;
  }

  static void eventually(Condition condition) throws Exception {
    eventually(TIMEOUT, condition);
  }

  static void eventually(Duration timeout, Condition condition) throws Exception {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.holds()) {
      assertThat(System.nanoTime() - end).as("nanoseconds since the deadline").isNegative();
      LockSupport.parkNanos(50_000_000);
    }
  }
}

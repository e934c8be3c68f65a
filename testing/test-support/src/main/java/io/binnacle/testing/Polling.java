package io.binnacle.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for something that happens in the background. */
public final class Polling {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Polling() {}

  /** A condition whose check may throw. */
  @FunctionalInterface
  public interface Condition {
    boolean holds() throws Exception;
  }

  public static void eventually(Condition condition) throws Exception {
    eventually(TIMEOUT, condition);
  }

  public static void eventually(Duration timeout, Condition condition) throws Exception {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() - end >= 0) {
        throw new AssertionError("the condition did not hold within " + timeout);
      }
      LockSupport.parkNanos(50_000_000);
    }
  }
}

package io.binnacle.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for something that happens in the background. */
public final class Polling {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final long MAX_PAUSE_NANOS = 50_000_000;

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
    poll("the condition", timeout, condition::holds);
  }

  /** Waits for a condition that throws no checked exception. The failure names {@code what}. */
  public static void eventually(String what, BooleanSupplier condition) {
    poll(what, TIMEOUT, condition::getAsBoolean);
  }

  private interface Check<E extends Exception> {
    boolean holds() throws E;
  }

  private static <E extends Exception> void poll(String what, Duration timeout, Check<E> check)
      throws E {
    long end = System.nanoTime() + timeout.toNanos();
    // Most conditions hold almost at once. The others may be expensive to check.
    long pause = 250_000;
    while (!check.holds()) {
      if (System.nanoTime() - end >= 0) {
        throw new AssertionError("timed out after " + timeout + " waiting for: " + what);
      }
      LockSupport.parkNanos(pause);
      pause = Math.min(2 * pause, MAX_PAUSE_NANOS);
    }
  }
}

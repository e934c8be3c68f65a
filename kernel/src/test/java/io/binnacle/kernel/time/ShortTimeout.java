package io.binnacle.kernel.time;

import java.time.Duration;

/// Runs a test that must reach some state before a real timeout expires. If the machine stalls, the
/// timeout expires first and the attempt proves nothing, so it is repeated with a longer timeout.
public final class ShortTimeout {
  private static final int MAX_ATTEMPTS = 5;

  private ShortTimeout() {}

  /// One run of the test. An exception or a failed assertion fails the test without a retry.
  @FunctionalInterface
  public interface Attempt {
    /// @return false if the timeout expired before the test reached the state that it needs
    boolean run(Duration timeout) throws Exception;
  }

  /// Runs attempts, doubling the timeout each time, until one reaches the state that it needs.
  ///
  /// @param state describes that state, for the failure message
  public static void retryUntil(String state, Duration first, Attempt attempt) throws Exception {
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      if (attempt.run(first.multipliedBy(1L << i))) {
        return;
      }
    }
    throw new AssertionError("not reached in " + MAX_ATTEMPTS + " attempts: " + state);
  }
}

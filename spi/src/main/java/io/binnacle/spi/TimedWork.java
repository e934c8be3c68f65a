package io.binnacle.spi;

import java.util.OptionalLong;

/// Work that becomes due at certain times of a [Ticker]. Thread-safe; no method blocks for long.
public interface TimedWork {

  /// Returns when work is due next, as a value of [Ticker#nanoTime]; empty when there is none.
  OptionalLong nextDue();

  /// Does the work that is due now, or wakes the threads that do it.
  void runDue();

  /// Returns whether some of the work waits only briefly, for example before a retry. The server
  /// then counts as busy, as if the work were running.
  default boolean isUnderWay() {
    return false;
  }

  /// Called after a test has advanced the clock. A thread that waits for the next due time must
  /// then shorten its wait.
  default void onAdvance() {}
}

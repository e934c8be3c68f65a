package io.binnacle.flowcontrol;

/// Runs actions later, by the clock of the class that uses it. Thread-safe.
@FunctionalInterface
public interface DelayedExecutor {
  /// @param nanos the minimum delay: nothing repeats an action that has run too early
  /// @param action is quick and does not block
  void runAfter(long nanos, Runnable action);
}

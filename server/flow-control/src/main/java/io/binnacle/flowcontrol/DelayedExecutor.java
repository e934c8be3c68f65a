package io.binnacle.flowcontrol;

/// Runs actions later, by the clock of the class that uses it. Thread-safe.
@FunctionalInterface
public interface DelayedExecutor {
  /// @param action is quick and does not block
  void runAfter(long nanos, Runnable action);
}

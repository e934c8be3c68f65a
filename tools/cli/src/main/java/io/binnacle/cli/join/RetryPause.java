package io.binnacle.cli.join;

import java.time.Duration;

/// Waits between two attempts to enter a cluster.
@FunctionalInterface
public interface RetryPause {
  /// Returns true if the server must stop instead.
  boolean isStopped(Duration timeout) throws InterruptedException;
}

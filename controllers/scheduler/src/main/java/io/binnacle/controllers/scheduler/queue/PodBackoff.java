package io.binnacle.controllers.scheduler.queue;

import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;

/// How long a pod waits after a failed attempt. The delay doubles with each failure.
public record PodBackoff(long initialSeconds, long maxSeconds) {
  /// kube-scheduler's default.
  public static final PodBackoff DEFAULT = new PodBackoff(1, 10);

  /// Longer delays could overflow an `Instant`.
  private static final long LIMIT_SECONDS = Duration.ofDays(365).toSeconds();

  /// Returns the backoff that a `KubeSchedulerConfiguration` sets.
  public static PodBackoff of(ObjectValue configuration) {
    return new PodBackoff(
        configuration.integer("podInitialBackoffSeconds").orElse(DEFAULT.initialSeconds()),
        configuration.integer("podMaxBackoffSeconds").orElse(DEFAULT.maxSeconds()));
  }

  /// @param failures at least 1
  Duration after(int failures) {
    long max = Math.min(maxSeconds, LIMIT_SECONDS);
    int shift = Math.min(failures - 1, Long.SIZE - 1);
    return Duration.ofSeconds(initialSeconds > (max >> shift) ? max : initialSeconds << shift);
  }
}

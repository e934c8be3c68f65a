package io.binnacle.benchmarks.load;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// A time limit, and the time since it was set.
public record Deadline(long startNanos, Duration limit) {
  private static final Duration POLL = Duration.ofMillis(200);

  public static Deadline after(Duration limit) {
    return new Deadline(System.nanoTime(), limit);
  }

  public double elapsedSeconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  Duration remaining() {
    return limit.minusNanos(System.nanoTime() - startNanos);
  }

  public boolean hasPassed() {
    return !remaining().isPositive();
  }

  /// Returns a deadline that ends after `time`, or with this one if that is sooner.
  Deadline atMost(Duration time) {
    Duration remaining = remaining();
    return after(time.compareTo(remaining) < 0 ? time : remaining);
  }

  /// Polls a condition, and returns whether it held in time. A failed request counts as false,
  /// because an overloaded server may recover.
  boolean await(BooleanSupplier condition) throws InterruptedException {
    return await(POLL, condition);
  }

  public boolean await(Duration interval, BooleanSupplier condition) throws InterruptedException {
    while (true) {
      try {
        if (condition.getAsBoolean()) {
          return true;
        }
      } catch (UncheckedIOException | IllegalStateException e) {
        System.err.println("retrying after " + e);
      }
      if (hasPassed()) {
        return false;
      }
      Thread.sleep(interval);
    }
  }

  /// Like [#await], for a condition without which the benchmark cannot continue.
  void require(String what, BooleanSupplier condition) throws InterruptedException {
    if (!await(condition)) {
      throw new IllegalStateException("timed out waiting until " + what);
    }
  }
}

package io.binnacle.benchmarks.load;

import java.util.OptionalDouble;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The durations of one type of operation. An operation that failed or has not ended counts as
/// slower than all others, so that an overloaded server cannot look fast. Thread-safe.
final class Latencies {
  private final List<Long> nanos = new ArrayList<>();
  private int started;

  /// Counts an operation, and returns what to run when it has succeeded.
  synchronized Runnable start() {
    started++;
    long began = System.nanoTime();
    return () -> add(System.nanoTime() - began);
  }

  private synchronized void add(long duration) {
    nanos.add(duration);
  }

  /// Times a request, and returns whether it succeeded.
  boolean time(Runnable request) {
    Runnable succeeded = start();
    try {
      request.run();
    } catch (UncheckedIOException | IllegalStateException e) {
      System.err.println("request failed: " + e);
      return false;
    }
    succeeded.run();
    return true;
  }

  /// Returns, for example, `0.120 s (median 0.004 s, max 0.310 s; 3,000 measured, 0 failed)`.
  synchronized String p99() {
    if (started == 0) {
      return "not measured";
    }
    return String.format(
        Locale.ROOT,
        "%s (median %s, max %s; %,d measured, %,d failed)",
        percentile(99),
        percentile(50),
        percentile(100),
        started,
        started - nanos.size());
  }

  private String percentile(int percent) {
    OptionalDouble millis = percentileMillis(percent);
    return millis.isEmpty() ? "failed" : Numbers.format("%.3f s", millis.getAsDouble() / 1e3);
  }

  /// Returns empty if the operation at this rank failed. At least one must have started.
  synchronized OptionalDouble percentileMillis(int percent) {
    nanos.sort(null);
    int rank = Math.ceilDiv(started * percent, 100);
    return rank > nanos.size()
        ? OptionalDouble.empty()
        : OptionalDouble.of(nanos.get(rank - 1) / 1e6);
  }
}

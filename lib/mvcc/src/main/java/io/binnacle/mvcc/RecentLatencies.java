package io.binnacle.mvcc;

import java.time.Duration;
import java.util.Arrays;

/// Computes the median of the most recent latencies of an operation. Thread-safe.
public final class RecentLatencies {
  private static final int SAMPLES = 128;

  private final long[] latencies = new long[SAMPLES];
  private int count;

  public synchronized void add(long nanos) {
    latencies[count++ % SAMPLES] = nanos;
    // Prevents an overflow. Any count from `SAMPLES` on only means that the array is full.
    if (count == 2 * SAMPLES) {
      count = SAMPLES;
    }
  }

  public synchronized Duration median() {
    int filled = Math.min(count, SAMPLES);
    long[] sorted = Arrays.copyOf(latencies, filled);
    Arrays.sort(sorted);
    return filled == 0 ? Duration.ZERO : Duration.ofNanos(sorted[filled / 2]);
  }
}

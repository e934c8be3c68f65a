package io.binnacle.backend.postgres;

import java.time.Duration;
import java.util.Arrays;

/// The durations of the latest calls. Thread-safe.
final class Latencies {
  private final long[] nanos = new long[64];
  private long count;

  /// Records a call that ends now.
  synchronized void recordSince(long beganNanos) {
    nanos[(int) (count++ % nanos.length)] = System.nanoTime() - beganNanos;
  }

  /// Zero before the first call.
  synchronized Duration median() {
    long[] sorted = Arrays.stream(nanos).limit(count).sorted().toArray();
    return sorted.length == 0 ? Duration.ZERO : Duration.ofNanos(sorted[sorted.length / 2]);
  }
}

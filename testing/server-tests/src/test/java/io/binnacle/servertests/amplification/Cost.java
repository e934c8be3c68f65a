package io.binnacle.servertests.amplification;

/// What all threads used for a scenario.
///
/// @param safepointNanos the most CPU time that threads used while the JVM waited for a safepoint
record Cost(long inputBytes, long allocatedBytes, long cpuNanos, long safepointNanos) {
  private static final long MAX_SAFEPOINT_NANOS = 250_000_000;

  boolean delaysSafepoint() {
    return safepointNanos > MAX_SAFEPOINT_NANOS;
  }

  /// Noise only adds to a cost, so the lesser of two measurements is the better one.
  Cost min(Cost other) {
    return new Cost(
        inputBytes,
        Math.min(allocatedBytes, other.allocatedBytes),
        Math.min(cpuNanos, other.cpuNanos),
        Math.min(safepointNanos, other.safepointNanos));
  }

  @Override
  public String toString() {
    return "%d KiB cost %d MiB and %d ms"
        .formatted(inputBytes >> 10, allocatedBytes >> 20, cpuNanos / 1_000_000);
  }
}

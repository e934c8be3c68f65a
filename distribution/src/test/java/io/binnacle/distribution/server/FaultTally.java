package io.binnacle.distribution.server;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/// The seed of a run with faults, and how much the run did. It prints the first at its beginning
/// and the second at its end, also after a failure; `build-tools/fault-series` reads that.
///
/// Thread-safe.
public final class FaultTally implements AutoCloseable {
  private final long seed;
  private final long began = System.nanoTime();
  private final LongAdder faults = new LongAdder();
  private final LongAdder operations = new LongAdder();

  private FaultTally(long seed) {
    this.seed = seed;
  }

  /// Begins with the seed of `-Dbinnacle.faults.seed`, or with a new one.
  public static FaultTally begin() {
    long seed =
        Long.getLong("binnacle.faults.seed", ThreadLocalRandom.current().nextLong(1_000_000_000));
    IO.println("-Dbinnacle.faults.seed=" + seed);
    return new FaultTally(seed);
  }

  public long seed() {
    return seed;
  }

  public void countFaults(long count) {
    faults.add(count);
  }

  /// Counts operations whose outcome is checked.
  public void countOperations(long count) {
    operations.add(count);
  }

  @Override
  public void close() {
    IO.println(
        "tally: seconds=%d faults=%d operations=%d"
            .formatted(
                Duration.ofNanos(System.nanoTime() - began).toSeconds(),
                faults.sum(),
                operations.sum()));
  }
}

package io.binnacle.testing;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/**
 * The seed of a fault test and how much the test did. The tally is printed at the end, also after a
 * failure, for {@code testing/build-tools/fault-series}. Thread-safe.
 */
public final class FaultTally implements AutoCloseable {
  private final long seed;
  private final long began = System.nanoTime();
  private final LongAdder faults = new LongAdder();
  private final LongAdder operations = new LongAdder();

  private FaultTally(long seed) {
    this.seed = seed;
  }

  public static FaultTally begin(Class<?> test) {
    return new FaultTally(TestRun.current().seed(test));
  }

  public long seed() {
    return seed;
  }

  public void countFaults(long count) {
    faults.add(count);
  }

  /** Counts operations whose outcome is checked. */
  public void countOperations(long count) {
    operations.add(count);
  }

  @Override
  public void close() {
    System.out.println(
        "tally: seconds=%d faults=%d operations=%d"
            .formatted(
                Duration.ofNanos(System.nanoTime() - began).toSeconds(),
                faults.sum(),
                operations.sum()));
  }
}

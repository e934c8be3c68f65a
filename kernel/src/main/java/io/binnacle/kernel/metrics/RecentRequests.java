package io.binnacle.kernel.metrics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// How many requests were answered in the last minutes, with which outcome and how fast.
/// Thread-safe.
///
/// The counts of an interval are replaced by the first request of a later one, so that no thread
/// has to keep the time.
public final class RecentRequests {
  /// The length of an interval.
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  /// How many complete intervals are kept.
  public static final int INTERVALS = 60;

  private static final int SLOTS = INTERVALS + 2;

  private static final Interval WITHOUT_REQUESTS =
      new Interval(new OutcomeCounts(), Duration.ZERO, Duration.ZERO);

  private final LongSupplier nanoTime;
  private final AtomicReferenceArray<Counts> slots = new AtomicReferenceArray<>(SLOTS);

  /// @param nanoTime the monotonic clock
  RecentRequests(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    Counts unused = new Counts(Long.MIN_VALUE);
    for (int i = 0; i < SLOTS; i++) {
      slots.set(i, unused);
    }
  }

  /// The requests of one interval.
  ///
  /// @param median the median duration; zero without requests
  /// @param percentile99 the duration that one request in a hundred exceeded
  public record Interval(OutcomeCounts outcomes, Duration median, Duration percentile99) {}

  private static final class Counts {
    private final long number;
    private final OutcomeCounts outcomes = new OutcomeCounts();
    private final AtomicLongArray durations = new AtomicLongArray(DurationBuckets.COUNT);
    private volatile @Nullable Interval summary;

    Counts(long number) {
      this.number = number;
    }

    /// To be called after the interval has ended; computed once.
    Interval summary() {
      Interval known = summary;
      if (known == null) {
        known =
            new Interval(
                outcomes,
                DurationBuckets.quantile(durations, 0.5),
                DurationBuckets.quantile(durations, 0.99));
        summary = known;
      }
      return known;
    }
  }

  private long currentNumber() {
    return Math.floorDiv(nanoTime.getAsLong(), INTERVAL.toNanos());
  }

  private static int slot(long number) {
    return Math.floorMod(number, SLOTS);
  }

  /// Records a request that has been answered; does nothing for one that was not for objects, such
  /// as for metrics or a health check.
  public void record(RequestLabels labels, Duration duration) {
    if (labels.resource().isEmpty()) {
      return;
    }
    long number = currentNumber();
    Counts counts = slots.get(slot(number));
    if (counts.number != number) {
      slots.compareAndSet(slot(number), counts, new Counts(number));
      counts = slots.get(slot(number));
    }
    counts.outcomes.add(labels.code(), 1);
    counts.durations.incrementAndGet(DurationBuckets.indexOf(duration.toNanos()));
  }

  /// Returns the last complete intervals, the oldest first.
  public List<Interval> intervals() {
    long current = currentNumber();
    List<Interval> intervals = new ArrayList<>(INTERVALS);
    for (long number = current - INTERVALS; number < current; number++) {
      Counts counts = slots.get(slot(number));
      intervals.add(counts.number == number ? counts.summary() : WITHOUT_REQUESTS);
    }
    return intervals;
  }

  /// Counts durations in buckets, four for each power of two nanoseconds, so that a quantile is at
  /// most an eighth off.
  private static final class DurationBuckets {
    /// The shortest and the longest durations that are told apart: 16 microseconds and 68 seconds.
    private static final int LOWEST_POWER = 14;

    private static final int HIGHEST_POWER = 36;
    private static final int COUNT = 4 * (HIGHEST_POWER - LOWEST_POWER);

    private DurationBuckets() {}

    static int indexOf(long nanos) {
      long limited = Math.clamp(nanos, 1L << LOWEST_POWER, (1L << HIGHEST_POWER) - 1);
      int power = Long.SIZE - 1 - Long.numberOfLeadingZeros(limited);
      int quarter = (int) (limited >> (power - 2)) & 3;
      return 4 * (power - LOWEST_POWER) + quarter;
    }

    /// Returns the middle of the bucket that has the quantile.
    static Duration quantile(AtomicLongArray counts, double quantile) {
      long total = 0;
      for (int i = 0; i < COUNT; i++) {
        total += counts.get(i);
      }
      if (total == 0) {
        return Duration.ZERO;
      }
      long rank = (long) Math.ceil(quantile * total);
      int index = 0;
      long seen = counts.get(0);
      while (seen < rank && index < COUNT - 1) {
        index++;
        seen += counts.get(index);
      }
      long width = 1L << (index / 4 + LOWEST_POWER - 2);
      return Duration.ofNanos((4 + index % 4) * width + width / 2);
    }
  }
}

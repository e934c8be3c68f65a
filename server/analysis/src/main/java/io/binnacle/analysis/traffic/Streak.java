package io.binnacle.analysis.traffic;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/// Repetitions of one action without a pause. Times are in nanoseconds.
final class Streak {
  private static final long PAUSE = TimeUnit.SECONDS.toNanos(1);

  /// At client-go's default of 5 requests per second, a read and a write take 400 ms.
  private static final long MAX_FAST_INTERVAL = TimeUnit.MILLISECONDS.toNanos(470);

  /// Longer than the fast part of an exponential backoff.
  private static final long MIN_DURATION = TimeUnit.MILLISECONDS.toNanos(2500);

  /// More repetitions than one cause explains, however fast they are.
  private static final int MANY_UNCAUSED = 40;

  /// How close to the last repetition an interruption must be to explain the end.
  private static final long INTERRUPTION_WINDOW = TimeUnit.MILLISECONDS.toNanos(600);

  private final long start;
  private long last;
  private long count;
  private long knownCauses;
  private long uncausedSince;
  private long uncausedCount;
  private OptionalLong interruption = OptionalLong.empty();

  Streak(long now) {
    start = now;
    last = now;
    uncausedSince = now;
  }

  /// @param causes a counter of the events that would explain a repetition
  void add(long now, long causes) {
    if (causes != knownCauses || now - last > MAX_FAST_INTERVAL) {
      knownCauses = causes;
      uncausedSince = now;
      uncausedCount = 0;
    }
    last = now;
    count++;
    uncausedCount++;
  }

  long count() {
    return count;
  }

  boolean hasEnded(long now) {
    return now - last > PAUSE;
  }

  /// Whether it is fast and long, and continues without a cause.
  boolean isSelfSustaining() {
    return last - (uncausedCount >= MANY_UNCAUSED ? start : uncausedSince) >= MIN_DURATION;
  }

  boolean isRunning(long now) {
    return now - last <= INTERRUPTION_WINDOW;
  }

  /// Notes an event that can end even an endless loop, such as a deletion.
  void interrupt(long now) {
    if (isRunning(now)) {
      interruption = OptionalLong.of(now);
    }
  }

  boolean isInterrupted() {
    return interruption.isPresent() && last - interruption.getAsLong() <= INTERRUPTION_WINDOW;
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%,d times in %.1f s", count, (last - start) / 1e9);
  }
}

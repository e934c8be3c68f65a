package io.binnacle.backend.raft.peer.repair;

import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.Deadline;
import java.time.Duration;
import java.time.InstantSource;

/// Decides when the [Scrubber] reads all files and how fast, and keeps its metrics. Used by one
/// thread.
public final class ScrubSchedule {
  private static final long BYTES_PER_SECOND = 4 << 20;

  /// The start has read all but the older snapshot.
  private static final Duration FIRST_DELAY = Duration.ofMinutes(1);

  private final Duration interval;
  private final InstantSource clock;
  private final Meters.Counter readBytes;
  private Deadline next;
  private volatile long completedEpochSecond;

  /// @param interval the pause between two passes; zero for passes on request only
  /// @param meters creates metrics without a prefix
  public ScrubSchedule(Duration interval, InstantSource clock, Meters meters) {
    this.interval = interval;
    this.clock = clock;
    this.next = Deadline.after(interval.compareTo(FIRST_DELAY) < 0 ? interval : FIRST_DELAY);
    this.readBytes = meters.counter("binnacle_storage_scrub_read_bytes");
    meters.gauge(
        "binnacle_storage_scrub_last_completion_timestamp_seconds", () -> completedEpochSecond);
  }

  boolean isDue() {
    return interval.isPositive() && next.passed();
  }

  /// Returns the time until the next pass, but at most the limit.
  Duration untilDue(Duration limit) {
    return interval.isPositive() && next.remaining().compareTo(limit) < 0
        ? next.remaining()
        : limit;
  }

  /// Counts a read, and returns how long a pass in the background pauses after it.
  Duration countRead(long bytes) {
    readBytes.add((double) bytes);
    return Duration.ofSeconds(bytes).dividedBy(BYTES_PER_SECOND);
  }

  void endPass(boolean isComplete) {
    next = Deadline.after(interval);
    if (isComplete) {
      completedEpochSecond = clock.instant().getEpochSecond();
    }
  }
}

package io.binnacle.kernel.metrics;

import java.util.function.LongSupplier;

/// Counts the requests in flight, and returns the highest number in the last full second.
/// Thread-safe.
public final class InflightRequests {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final LongSupplier nanoTime;
  private final Histogram.Series utilization;
  private final long start;
  private long recordedUntil;
  private long limit = 1;
  private long currentSecond;
  private int inFlight;
  private int highest;
  private int highestInLastSecond;

  /// @param utilization gets the nanoseconds by the part of the limit that was in use
  InflightRequests(LongSupplier nanoTime, Histogram.Series utilization) {
    this.utilization = utilization;
    this.nanoTime = nanoTime;
    this.start = nanoTime.getAsLong();
    this.recordedUntil = start;
  }

  /// Sets how many requests there may be; 0 if there is no limit.
  synchronized void setLimit(long most) {
    advance();
    limit = Math.max(1, most);
  }

  /// A request has started.
  public synchronized void enter() {
    advance();
    inFlight++;
    highest = Math.max(highest, inFlight);
  }

  /// A request has ended.
  public synchronized void leave() {
    advance();
    inFlight--;
  }

  synchronized int highestInLastSecond() {
    advance();
    return highestInLastSecond;
  }

  private void advance() {
    long now = nanoTime.getAsLong();
    utilization.observe((double) inFlight / limit, now - recordedUntil);
    recordedUntil = now;
    long current = (now - start) / SECOND_NANOS;
    if (current != currentSecond) {
      highestInLastSecond = current == currentSecond + 1 ? highest : inFlight;
      highest = inFlight;
      currentSecond = current;
    }
  }
}

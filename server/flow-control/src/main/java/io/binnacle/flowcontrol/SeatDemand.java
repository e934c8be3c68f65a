package io.binnacle.flowcontrol;

/// How many seats a priority level could use, over the time since the last adjustment of the
/// limits. Guarded by the lock of the level.
final class SeatDemand {
  private static final double NANOS_PER_SECOND = 1e9;

  private long since;
  private double seats;
  private double highest;
  private double seconds;
  private double sum;
  private double sumOfSquares;

  SeatDemand(long now) {
    this.since = now;
  }

  /// The demand over some time, weighted by time.
  record Statistics(double seconds, double average, double deviation, double highest) {}

  void set(int current, long now) {
    integrateTo(now);
    seats = current;
    highest = Math.max(highest, seats);
  }

  private void integrateTo(long now) {
    double elapsed = (now - since) / NANOS_PER_SECOND;
    since = now;
    seconds += elapsed;
    sum += seats * elapsed;
    sumOfSquares += seats * seats * elapsed;
  }

  /// Returns the statistics since the last call, and begins anew.
  Statistics reset(long now) {
    integrateTo(now);
    double average = seconds > 0 ? sum / seconds : seats;
    double variance = seconds > 0 ? sumOfSquares / seconds - average * average : 0;
    Statistics statistics =
        new Statistics(seconds, average, Math.sqrt(Math.max(0, variance)), highest);
    highest = seats;
    seconds = 0;
    sum = 0;
    sumOfSquares = 0;
    return statistics;
  }
}

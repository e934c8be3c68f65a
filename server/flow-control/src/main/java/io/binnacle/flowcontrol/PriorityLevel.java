package io.binnacle.flowcontrol;

import io.binnacle.flowcontrol.SeatAllocation.Claimant;
import java.util.function.LongSupplier;

/// A priority level in force. Any thread may read it; one at a time changes it.
final class PriorityLevel {
  /// How much of an old demand counts after an adjustment: half of it after five minutes.
  private static final double SMOOTHING = 0.977;

  /// The part of the level's seats that one request may take.
  private static final double WIDEST_PART = 0.15;

  private final LevelSeats seats;
  private final RetryDelay retryDelay = new RetryDelay();
  private volatile PriorityLevelSpec spec;
  private volatile Limits limits;
  private volatile Demand demand = new Demand(0, 0, 0, 0);
  private volatile int currentSeats;
  private volatile boolean retiring;

  /// @param nominal the seats by the level's shares
  /// @param lower the seats when it lends all that it may
  /// @param upper the seats when it borrows all that it may
  record Limits(int nominal, int lower, int upper) {
    /// @param total the seats of the server
    /// @param shares the shares of all levels
    static Limits of(PriorityLevelSpec spec, int total, long shares) {
      int nominal = (int) Math.ceil((double) total * spec.shares() / Math.max(1, shares));
      int borrowed =
          spec.borrowingLimitPercent().map(percent -> percentOf(nominal, percent)).orElse(total);
      return new Limits(
          nominal, nominal - percentOf(nominal, spec.lendablePercent()), nominal + borrowed);
    }

    private static int percentOf(int seats, int percent) {
      // The limit of borrowing may be any percentage; its sum with the seats must not overflow.
      return Math.clamp(Math.round(seats * (percent / 100.0)), 0, Integer.MAX_VALUE / 2);
    }
  }

  /// The seats that the level could have used before the latest adjustment.
  ///
  /// @param smoothed follows a growing demand at once, and a falling one slowly
  record Demand(double average, double deviation, double highest, double smoothed) {
    Demand updated(SeatDemand.Statistics latest) {
      if (latest.seconds() <= 0) {
        return new Demand(average, deviation, latest.highest(), smoothed);
      }
      double envelope = latest.average() + latest.deviation();
      return new Demand(
          latest.average(),
          latest.deviation(),
          latest.highest(),
          Math.max(envelope, SMOOTHING * smoothed + (1 - SMOOTHING) * envelope));
    }
  }

  PriorityLevel(
      PriorityLevelSpec spec,
      LongSupplier nanoTime,
      DelayedExecutor delayedExecutor,
      PriorityLevelMeter meter) {
    this.spec = spec;
    this.limits = new Limits(0, 0, 0);
    this.seats = new LevelSeats(spec, nanoTime, delayedExecutor, meter);
  }

  PriorityLevelSpec spec() {
    return spec;
  }

  Limits limits() {
    return limits;
  }

  Demand demand() {
    return demand;
  }

  LevelSeats seats() {
    return seats;
  }

  RetryDelay retryDelay() {
    return retryDelay;
  }

  /// The seats that the level has at the moment.
  int currentSeats() {
    return currentSeats;
  }

  /// Whether the level has no object any more, and exists only until its last request has ended.
  boolean isRetiring() {
    return retiring;
  }

  /// The most seats that a request may be expected to need.
  int widestRequest() {
    int nominal = limits.nominal();
    return spec.queuing()
        .map(
            queuing ->
                Math.min((int) Math.ceil(nominal * WIDEST_PART), nominal / queuing.handSize()))
        .map(widest -> Math.max(1, widest))
        .orElse(Integer.MAX_VALUE);
  }

  void retire() {
    retiring = true;
  }

  void configure(PriorityLevelSpec newSpec) {
    spec = newSpec;
    retiring = false;
  }

  void setLimits(Limits newLimits) {
    limits = newLimits;
  }

  void updateDemand() {
    demand = demand.updated(seats.resetDemand());
  }

  /// The seats that the level must have at the next adjustment.
  int required() {
    int highest = (int) Math.round(demand.highest());
    int needed = spec.exempt() ? highest : Math.min(limits.nominal(), highest);
    return Math.max(limits.lower(), needed);
  }

  /// The seats that the level could use.
  double target() {
    return Math.max(required(), demand.smoothed());
  }

  Claimant claimant() {
    return new Claimant(target(), required(), limits.upper());
  }

  void setSeats(int current) {
    // The last requests must be able to leave a level that had no seats.
    currentSeats = retiring ? Math.max(1, current) : current;
    seats.configure(spec, currentSeats);
  }
}

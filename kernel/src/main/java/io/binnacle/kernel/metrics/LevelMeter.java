package io.binnacle.kernel.metrics;

/// Measures for how long a priority level is how full. Thread-safe.
public final class LevelMeter {
  private final HistogramFamily.Series waitingRequests;
  private final HistogramFamily.Series handledRequests;
  private final HistogramFamily.Series seats;
  private final HistogramFamily.Series demand;

  LevelMeter(UtilizationMetrics metrics, String level) {
    this.waitingRequests = metrics.levelRequests.series(UtilizationMetrics.WAITING, level);
    this.handledRequests = metrics.levelRequests.series(UtilizationMetrics.EXECUTING, level);
    this.seats = metrics.levelSeats.series(UtilizationMetrics.EXECUTING, level);
    this.demand = metrics.levelDemand.series(level);
  }

  /// Records a time in which nothing has changed.
  ///
  /// @param waiting the waiting requests, as a part of the room in the queues
  /// @param handled the requests being handled, as a part of the level's seats
  /// @param inUse the seats in use, likewise
  /// @param wanted these and the seats of the waiting requests, likewise
  public void record(long nanos, double waiting, double handled, double inUse, double wanted) {
    waitingRequests.observe(waiting, nanos);
    handledRequests.observe(handled, nanos);
    seats.observe(inUse, nanos);
    demand.observe(wanted, nanos);
  }
}

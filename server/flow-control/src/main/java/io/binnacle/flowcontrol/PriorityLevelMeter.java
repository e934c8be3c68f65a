package io.binnacle.flowcontrol;

import io.binnacle.kernel.metrics.Histogram;

/// Measures for how long a priority level is how full. Thread-safe.
final class PriorityLevelMeter {
  private final Histogram.Series waitingRequests;
  private final Histogram.Series handledRequests;
  private final Histogram.Series seats;
  private final Histogram.Series demand;

  PriorityLevelMeter(FlowControlMetrics metrics, String level) {
    this.waitingRequests = metrics.levelRequests.labelValues("waiting", level);
    this.handledRequests = metrics.levelRequests.labelValues("executing", level);
    this.seats = metrics.levelSeats.labelValues("executing", level);
    this.demand = metrics.levelDemand.labelValues(level);
  }

  /// Records a time in which nothing has changed.
  ///
  /// @param waiting the waiting requests, as a part of the room in the queues
  /// @param handled the requests being handled, as a part of the level's seats
  /// @param inUse the seats in use, likewise
  /// @param wanted these and the seats of the waiting requests, likewise
  void record(long nanos, double waiting, double handled, double inUse, double wanted) {
    waitingRequests.observe(waiting, nanos);
    handledRequests.observe(handled, nanos);
    seats.observe(inUse, nanos);
    demand.observe(wanted, nanos);
  }
}

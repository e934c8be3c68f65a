package io.binnacle.flowcontrol;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.InflightMetrics;
import io.binnacle.kernel.metrics.InflightRequests;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// The metrics of API priority and fairness, with kube-apiserver's names and labels. Thread-safe.
public final class FlowControlMetrics {
  private static final String PREFIX = "apiserver_flowcontrol_";
  private static final String LEVEL = "priority_level";
  private static final String SCHEMA = "flow_schema";
  private static final double[] SECONDS = {
    0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30
  };

  final Gauge waitingRequests;
  final Gauge waitingSeats;
  final Gauge handledRequests;
  final Gauge seats;
  final Gauge seatsByOldName;
  final Counter dispatched;
  final Counter refused;
  final Counter notAccommodated;
  final Histogram waitingTimes;
  final Histogram handlingTimes;
  final Histogram queueLengths;
  final Histogram estimatedSeats;
  final Histogram watchCounts;
  final Histogram levelSeats;
  final Histogram levelRequests;
  final Histogram levelDemand;

  private final MetricRegistry registry;
  private final InflightMetrics inflight;
  private final Map<FlowLabels, FlowMeter> meters = new ConcurrentHashMap<>();

  /// The state of the priority levels at the start of the latest scrape.
  private volatile Collection<LevelState> levels = List.of();

  private record FlowLabels(String level, String schema) {}

  /// The seats of a priority level, and how many it could have used lately.
  public record LevelState(
      String name,
      int nominal,
      int lower,
      int upper,
      int current,
      double highest,
      double average,
      double deviation,
      double smoothed,
      double target,
      Turns turns) {}

  /// Where the queues of a priority level stand, in seat-seconds to which each is entitled.
  ///
  /// @param progress the entitlement now
  /// @param latestProgress the entitlement when a request last left a queue for its seats
  /// @param latestTurn the entitlement at which it was that request's turn
  /// @param next the turns of the queues in which requests wait
  /// @param nextDiscounted the same without what is expected of the requests being handled
  public record Turns(
      double progress,
      double latestProgress,
      double latestTurn,
      Bounds next,
      Bounds nextDiscounted) {}

  /// The least and the greatest of some numbers.
  public record Bounds(double min, double max) {}

  public FlowControlMetrics(MetricRegistry registry, InflightMetrics inflight) {
    this.inflight = inflight;
    this.registry = registry;
    waitingRequests =
        gauge(
            "current_inqueue_requests",
            "Number of requests currently pending in queues of the API Priority and Fairness"
                + " subsystem");
    waitingSeats =
        gauge(
            "current_inqueue_seats",
            "Number of seats currently pending in queues of the API Priority and Fairness"
                + " subsystem");
    handledRequests =
        gauge(
            "current_executing_requests",
            "Number of requests in initial (for a WATCH) or any (for a non-WATCH) execution stage"
                + " in the API Priority and Fairness subsystem");
    String seatsHelp =
        "Concurrency (number of seats) occupied by the currently executing (initial stage for a"
            + " WATCH, any stage otherwise) requests in the API Priority and Fairness subsystem";
    seats = gauge("current_executing_seats", seatsHelp);
    seatsByOldName = gauge("request_concurrency_in_use", seatsHelp);
    dispatched =
        counter(
            "dispatched_requests_total",
            "Number of requests executed by API Priority and Fairness subsystem");
    refused =
        counter(
            "rejected_requests_total",
            "Number of requests rejected by API Priority and Fairness subsystem",
            "reason");
    notAccommodated =
        counter(
            "request_dispatch_no_accommodation_total",
            "Number of times a dispatch attempt resulted in a non accommodation due to lack of"
                + " available seats");
    waitingTimes =
        histogram(
            "request_wait_duration_seconds",
            "Length of time a request spent waiting in its queue",
            SECONDS,
            "execute");
    handlingTimes =
        histogram(
            "request_execution_seconds",
            "Duration of initial stage (for a WATCH) or any (for a non-WATCH) stage of request"
                + " execution in the API Priority and Fairness subsystem",
            SECONDS,
            "type");
    queueLengths =
        histogram(
            "request_queue_length_after_enqueue",
            "Length of queue in the API Priority and Fairness subsystem, as seen by each request"
                + " after it is enqueued",
            new double[] {0, 10, 25, 50, 100, 250, 500, 1000});
    estimatedSeats =
        histogram(
            "work_estimated_seats",
            "Number of estimated seats (maximum of initial and final seats) associated with"
                + " requests in API Priority and Fairness",
            new double[] {1, 2, 4, 8, 16, 32, 64, 100});
    watchCounts =
        histogram(
            "watch_count_samples",
            "count of watchers for mutating requests in API Priority and Fairness",
            new double[] {0, 1, 10, 100, 1000, 10000});
    levelSeats =
        registry.histogram(
            PREFIX + "priority_level_seat_utilization",
            "Observations, at the end of every nanosecond, of utilization of seats for"
                + " any stage of execution (but only initial stage for WATCHes)",
            new double[] {0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99, 1},
            "phase",
            LEVEL);
    levelRequests =
        registry.histogram(
            PREFIX + "priority_level_request_utilization",
            "Observations, at the end of every nanosecond, of number of requests (as a"
                + " fraction of the relevant limit) waiting or in any stage of execution (but"
                + " only initial stage for WATCHes)",
            new double[] {0, 0.001, 0.003, 0.01, 0.03, 0.1, 0.25, 0.5, 0.75, 1},
            "phase",
            LEVEL);
    levelDemand =
        registry.histogram(
            PREFIX + "demand_seats",
            "Observations, at the end of every nanosecond, of (the number of seats each"
                + " priority level could use) / (nominal number of seats for that level)",
            new double[] {0.2, 0.4, 0.6, 0.8, 1, 1.2, 1.4, 1.7, 2, 2.8, 4, 6},
            LEVEL);
  }

  private static String[] labels(String... more) {
    String[] labels = new String[2 + more.length];
    labels[0] = LEVEL;
    labels[1] = SCHEMA;
    System.arraycopy(more, 0, labels, 2, more.length);
    return labels;
  }

  private Gauge gauge(String name, String help) {
    return registry.gauge(PREFIX + name, help, labels());
  }

  private Counter counter(String name, String help, String... more) {
    return registry.counter(PREFIX + name, help, labels(more));
  }

  private Histogram histogram(String name, String help, double[] buckets, String... more) {
    return registry.histogram(PREFIX + name, help, buckets, labels(more));
  }

  /// Returns the meter for the requests that a FlowSchema sends to a priority level.
  public FlowMeter meter(String level, String schema) {
    return meters.computeIfAbsent(
        new FlowLabels(level, schema), _ -> new FlowMeter(this, level, schema));
  }

  /// Returns the meter of a priority level.
  PriorityLevelMeter levelMeter(String level) {
    return new PriorityLevelMeter(this, level);
  }

  /// Returns the counter of the requests that wait for seats.
  ///
  /// @param reading whether of those that read, or of those that write
  public InflightRequests waiting(boolean reading) {
    return reading ? inflight.waiting().readOnly() : inflight.waiting().mutating();
  }

  /// Sets how many requests that read, and that write, may be handled at a time; 0 for no limit.
  public void setHandlingLimits(int reading, int writing) {
    inflight.executing().setLimits(reading, writing);
  }

  /// Sets how many requests may wait in the queues of all levels.
  public void setWaitingLimit(long requests) {
    inflight.waiting().setLimits(requests, requests);
  }

  /// Registers the gauges of the priority levels. To be called once.
  ///
  /// @param fairFraction the part of its demand that each level got at the latest adjustment
  public void registerLevels(Supplier<Collection<LevelState>> states, DoubleSupplier fairFraction) {
    String nominal = "Nominal number of execution seats configured for each priority level";
    register("nominal_limit_seats", nominal, LevelState::nominal);
    register("request_concurrency_limit", nominal, LevelState::nominal);
    register(
        "lower_limit_seats",
        "Configured lower bound on number of execution seats available to each priority level",
        LevelState::lower);
    register(
        "upper_limit_seats",
        "Configured upper bound on number of execution seats available to each priority level",
        LevelState::upper);
    register(
        "current_limit_seats",
        "current derived number of execution seats available to each priority level",
        LevelState::current);
    register(
        "demand_seats_high_watermark",
        "High watermark, over last adjustment period, of demand_seats",
        LevelState::highest);
    register(
        "demand_seats_average",
        "Time-weighted average, over last adjustment period, of demand_seats",
        LevelState::average);
    register(
        "demand_seats_stdev",
        "Time-weighted standard deviation, over last adjustment period, of demand_seats",
        LevelState::deviation);
    register("demand_seats_smoothed", "Smoothed seat demands", LevelState::smoothed);
    register("target_seats", "Seat allocation targets", LevelState::target);
    register("current_r", "R(time of last change)", level -> level.turns().progress());
    register("dispatch_r", "R(time of last dispatch)", level -> level.turns().latestProgress());
    register(
        "latest_s", "S(most recently dispatched request)", level -> level.turns().latestTurn());
    registerBounds(
        "next_s_bounds",
        "min and max, over queues, of S(oldest waiting request in queue)",
        Turns::next);
    registerBounds(
        "next_discounted_s_bounds",
        "min and max, over queues, of S(oldest waiting request in queue) - estimated work"
            + " in progress",
        Turns::nextDiscounted);
    registry.gaugeFrom(
        PREFIX + "seat_fair_frac",
        "Fair fraction of server's concurrency to allocate to each priority level that can use it",
        fairFraction);
    // Reading a level also updates its histograms.
    registry.beforeScrape(() -> levels = states.get());
  }

  private void register(String name, String help, ToDoubleFunction<LevelState> value) {
    registry.gaugesFrom(
        PREFIX + name,
        help,
        series -> levels.forEach(level -> series.call(value.applyAsDouble(level), level.name())),
        LEVEL);
  }

  private void registerBounds(String name, String help, Function<Turns, Bounds> part) {
    registry.gaugesFrom(
        PREFIX + name,
        help,
        series -> {
          for (LevelState level : levels) {
            Bounds bounds = part.apply(level.turns());
            series.call(bounds.max(), "max", level.name());
            series.call(bounds.min(), "min", level.name());
          }
        },
        "bound",
        LEVEL);
  }
}

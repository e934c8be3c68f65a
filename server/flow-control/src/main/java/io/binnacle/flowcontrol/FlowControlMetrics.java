package io.binnacle.flowcontrol;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.InflightMetrics;
import io.binnacle.kernel.metrics.InflightRequests;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.MetricTable;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/// The metrics of API priority and fairness, with kube-apiserver's names and labels. Thread-safe.
public final class FlowControlMetrics {
  private static final MetricTable TABLE = new MetricTable(FlowControlMetrics.class);
  private static final String PREFIX = "apiserver_flowcontrol_";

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

  /// The priority levels, with their turns at the start of the latest scrape.
  private volatile List<LevelState> scraped = List.of();

  private record LevelState(PriorityLevel level, Turns turns) {
    String name() {
      return level.spec().name();
    }
  }

  private record FlowLabels(String level, String schema) {}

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
    waitingRequests = registry.gauge(TABLE.get(PREFIX + "current_inqueue_requests"));
    waitingSeats = registry.gauge(TABLE.get(PREFIX + "current_inqueue_seats"));
    handledRequests = registry.gauge(TABLE.get(PREFIX + "current_executing_requests"));
    seats = registry.gauge(TABLE.get(PREFIX + "current_executing_seats"));
    seatsByOldName = registry.gauge(TABLE.get(PREFIX + "request_concurrency_in_use"));
    dispatched = registry.counter(TABLE.get(PREFIX + "dispatched_requests_total"));
    refused = registry.counter(TABLE.get(PREFIX + "rejected_requests_total"));
    notAccommodated =
        registry.counter(TABLE.get(PREFIX + "request_dispatch_no_accommodation_total"));
    waitingTimes = registry.histogram(TABLE.get(PREFIX + "request_wait_duration_seconds"));
    handlingTimes = registry.histogram(TABLE.get(PREFIX + "request_execution_seconds"));
    queueLengths = registry.histogram(TABLE.get(PREFIX + "request_queue_length_after_enqueue"));
    estimatedSeats = registry.histogram(TABLE.get(PREFIX + "work_estimated_seats"));
    watchCounts = registry.histogram(TABLE.get(PREFIX + "watch_count_samples"));
    levelSeats = registry.histogram(TABLE.get(PREFIX + "priority_level_seat_utilization"));
    levelRequests = registry.histogram(TABLE.get(PREFIX + "priority_level_request_utilization"));
    levelDemand = registry.histogram(TABLE.get(PREFIX + "demand_seats"));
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
  void registerLevels(PriorityLevels levels) {
    register("nominal_limit_seats", state -> state.level().limits().nominal());
    register("request_concurrency_limit", state -> state.level().limits().nominal());
    register("lower_limit_seats", state -> state.level().limits().lower());
    register("upper_limit_seats", state -> state.level().limits().upper());
    register("current_limit_seats", state -> state.level().currentSeats());
    register("demand_seats_high_watermark", state -> state.level().demand().highest());
    register("demand_seats_average", state -> state.level().demand().average());
    register("demand_seats_stdev", state -> state.level().demand().deviation());
    register("demand_seats_smoothed", state -> state.level().demand().smoothed());
    register("target_seats", state -> state.level().target());
    register("current_r", state -> state.turns().progress());
    register("dispatch_r", state -> state.turns().latestProgress());
    register("latest_s", state -> state.turns().latestTurn());
    registerBounds("next_s_bounds", Turns::next);
    registerBounds("next_discounted_s_bounds", Turns::nextDiscounted);
    registry.gaugeFrom(TABLE.get(PREFIX + "seat_fair_frac"), levels::fairFraction);
    // Reading a level also updates its histograms.
    registry.beforeScrape(
        () ->
            scraped =
                levels.all().stream()
                    .map(level -> new LevelState(level, level.seats().turns()))
                    .toList());
  }

  private void register(String name, ToDoubleFunction<LevelState> value) {
    registry.gaugesFrom(
        TABLE.get(PREFIX + name),
        series -> scraped.forEach(state -> series.call(value.applyAsDouble(state), state.name())));
  }

  private void registerBounds(String name, Function<Turns, Bounds> part) {
    registry.gaugesFrom(
        TABLE.get(PREFIX + name),
        series -> {
          for (LevelState state : scraped) {
            Bounds bounds = part.apply(state.turns());
            series.call(bounds.max(), "max", state.name());
            series.call(bounds.min(), "min", state.name());
          }
        });
  }
}

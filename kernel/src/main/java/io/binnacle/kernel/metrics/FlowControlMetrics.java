package io.binnacle.kernel.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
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

  private final PrometheusRegistry registry;
  private final UtilizationMetrics utilization;
  private final Map<FlowLabels, FlowMeter> meters = new ConcurrentHashMap<>();
  private final List<BiConsumer<Collection<LevelSeats>, ScrapeOutput>> levelWriters =
      new CopyOnWriteArrayList<>();
  private volatile Supplier<Collection<LevelSeats>> levels = List::of;

  private record FlowLabels(String level, String schema) {}

  /// The seats of a priority level, and how many it could have used lately.
  public record LevelSeats(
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

  FlowControlMetrics(PrometheusRegistry registry, UtilizationMetrics utilization) {
    this.utilization = utilization;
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
  }

  private static String[] labels(String... more) {
    String[] labels = new String[2 + more.length];
    labels[0] = LEVEL;
    labels[1] = SCHEMA;
    System.arraycopy(more, 0, labels, 2, more.length);
    return labels;
  }

  private Gauge gauge(String name, String help) {
    return Gauge.builder()
        .name(PREFIX + name)
        .help(help)
        .labelNames(labels())
        .withoutExemplars()
        .register(registry);
  }

  private Counter counter(String name, String help, String... more) {
    return Counter.builder()
        .name(PREFIX + name)
        .help(help)
        .labelNames(labels(more))
        .withoutExemplars()
        .register(registry);
  }

  private Histogram histogram(String name, String help, double[] buckets, String... more) {
    return Histogram.builder()
        .name(PREFIX + name)
        .help(help)
        .labelNames(labels(more))
        .withoutExemplars()
        .classicOnly()
        .classicUpperBounds(buckets)
        .register(registry);
  }

  /// Returns the meter for the requests that a FlowSchema sends to a priority level.
  public FlowMeter meter(String level, String schema) {
    return meters.computeIfAbsent(
        new FlowLabels(level, schema), _ -> new FlowMeter(this, level, schema));
  }

  /// Returns the meter of a priority level.
  public LevelMeter levelMeter(String level) {
    return new LevelMeter(utilization, level);
  }

  /// Returns the counter of the requests that wait for seats.
  ///
  /// @param reading whether of those that read, or of those that write
  public InflightRequests waiting(boolean reading) {
    return reading ? utilization.waitingReads : utilization.waitingWrites;
  }

  /// Sets how many requests that read, and that write, may be handled at a time; 0 for no limit.
  public void setHandlingLimits(int reading, int writing) {
    utilization.handledReads.setLimit(reading);
    utilization.handledWrites.setLimit(writing);
  }

  /// Sets how many requests may wait in the queues of all levels.
  public void setWaitingLimit(long requests) {
    utilization.waitingReads.setLimit(requests);
    utilization.waitingWrites.setLimit(requests);
  }

  /// Registers the gauges of the priority levels. To be called once.
  ///
  /// @param fairFraction the part of its demand that each level got at the latest adjustment
  public void registerLevels(Supplier<Collection<LevelSeats>> levels, DoubleSupplier fairFraction) {
    String nominal = "Nominal number of execution seats configured for each priority level";
    register("nominal_limit_seats", nominal, LevelSeats::nominal);
    register("request_concurrency_limit", nominal, LevelSeats::nominal);
    register(
        "lower_limit_seats",
        "Configured lower bound on number of execution seats available to each priority level",
        LevelSeats::lower);
    register(
        "upper_limit_seats",
        "Configured upper bound on number of execution seats available to each priority level",
        LevelSeats::upper);
    register(
        "current_limit_seats",
        "current derived number of execution seats available to each priority level",
        LevelSeats::current);
    register(
        "demand_seats_high_watermark",
        "High watermark, over last adjustment period, of demand_seats",
        LevelSeats::highest);
    register(
        "demand_seats_average",
        "Time-weighted average, over last adjustment period, of demand_seats",
        LevelSeats::average);
    register(
        "demand_seats_stdev",
        "Time-weighted standard deviation, over last adjustment period, of demand_seats",
        LevelSeats::deviation);
    register("demand_seats_smoothed", "Smoothed seat demands", LevelSeats::smoothed);
    register("target_seats", "Seat allocation targets", LevelSeats::target);
    register("current_r", "R(time of last change)", level -> level.turns().progress());
    register(
        "dispatch_r",
        "The progress of the queues when a request last got seats.",
        level -> level.turns().latestProgress());
    register(
        "latest_s",
        "The turn of the request that got seats last.",
        level -> level.turns().latestTurn());
    registerBounds("next_s_bounds", "The turns of the queues in which requests wait.", Turns::next);
    registerBounds(
        "next_discounted_s_bounds",
        "The turns of the queues in which requests wait, without the work under way.",
        Turns::nextDiscounted);
    this.levels = levels;
    GaugeWithCallback.builder()
        .name(PREFIX + "seat_fair_frac")
        .help(
            "Fair fraction of server's concurrency to allocate to each priority level that can use"
                + " it")
        .callback(value -> value.call(fairFraction.getAsDouble()))
        .register(registry);
  }

  private void register(String name, String help, ToDoubleFunction<LevelSeats> number) {
    StateGauges gauges = new StateGauges(PREFIX + name, help, LEVEL);
    levelWriters.add(
        (all, out) ->
            gauges.write(
                all,
                out,
                level -> gauges.startLine(out, level.name()).endLine(number.applyAsDouble(level))));
  }

  private void registerBounds(String name, String help, Function<Turns, Bounds> part) {
    StateGauges gauges = new StateGauges(PREFIX + name, help, "bound", LEVEL);
    levelWriters.add(
        (all, out) ->
            gauges.write(
                all,
                out,
                level -> {
                  Bounds bounds = part.apply(level.turns());
                  gauges.startLine(out, "max", level.name()).endLine(bounds.max());
                  gauges.startLine(out, "min", level.name()).endLine(bounds.min());
                }));
  }

  /// Writes the gauges of the priority levels, which are not in the registry.
  void write(ScrapeOutput out) {
    Collection<LevelSeats> all = levels.get();
    levelWriters.forEach(writer -> writer.accept(all, out));
  }
}

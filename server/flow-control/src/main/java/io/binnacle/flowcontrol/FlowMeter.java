package io.binnacle.flowcontrol;

import io.binnacle.kernel.metrics.Histogram;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Measures the requests that a FlowSchema sends to a priority level. Thread-safe.
public final class FlowMeter {
  private static final double NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

  private final FlowControlMetrics metrics;
  private final String level;
  private final String schema;
  private final GaugeDataPoint handledRequests;
  private final GaugeDataPoint seats;
  private final GaugeDataPoint seatsByOldName;
  private final CounterDataPoint dispatched;
  private final Histogram.Series handlingTime;
  private final Histogram.Series estimatedSeats;
  private volatile @Nullable QueueSeries queueSeries;

  /// The time series of requests that wait, which appear with the first one.
  private record QueueSeries(
      GaugeDataPoint requests,
      GaugeDataPoint seats,
      Histogram.Series lengths,
      Histogram.Series waitingTimes) {}

  /// Why a request was refused.
  public enum Refusal {
    /// The queues of its flow are full.
    QUEUE_FULL("queue-full"),
    /// The level has neither free seats nor queues.
    CONCURRENCY_LIMIT("concurrency-limit"),
    /// It has waited too long.
    TIME_OUT("time-out");

    private final String label;

    Refusal(String label) {
      this.label = label;
    }
  }

  FlowMeter(FlowControlMetrics metrics, String level, String schema) {
    this.metrics = metrics;
    this.level = level;
    this.schema = schema;
    this.handledRequests = metrics.handledRequests.labelValues(level, schema);
    this.seats = metrics.seats.labelValues(level, schema);
    this.seatsByOldName = metrics.seatsByOldName.labelValues(level, schema);
    this.dispatched = metrics.dispatched.labelValues(level, schema);
    this.handlingTime = metrics.handlingTimes.labelValues(level, schema, "regular");
    this.estimatedSeats = metrics.estimatedSeats.labelValues(level, schema);
  }

  private QueueSeries queueSeries() {
    QueueSeries existing = queueSeries;
    if (existing != null) {
      return existing;
    }
    // Two threads may create it: both get the same time series.
    QueueSeries created =
        new QueueSeries(
            metrics.waitingRequests.labelValues(level, schema),
            metrics.waitingSeats.labelValues(level, schema),
            metrics.queueLengths.labelValues(level, schema),
            metrics.waitingTimes.labelValues(level, schema, "true"));
    queueSeries = created;
    return created;
  }

  /// A request is expected to need so many seats.
  void estimated(int count) {
    estimatedSeats.observe(count);
  }

  /// A write concerns so many watches.
  void concerns(int watches) {
    metrics.watchCounts.labelValues(level, schema).observe(watches);
  }

  /// A request waits in a queue.
  ///
  /// @param queueLength the length of the queue, with the request
  void queued(int requestSeats, int queueLength) {
    QueueSeries series = queueSeries();
    series.requests.inc();
    series.seats.inc(requestSeats);
    series.lengths.observe(queueLength);
  }

  /// A request has left its queue.
  void dequeued(int requestSeats) {
    QueueSeries series = queueSeries();
    series.requests.dec();
    series.seats.dec(requestSeats);
  }

  /// A request was at the head of the queues, and there were not enough free seats.
  void notAccommodated() {
    metrics.notAccommodated.labelValues(level, schema).inc();
  }

  void refused(Refusal reason) {
    metrics.refused.labelValues(level, schema, reason.label).inc();
  }

  /// A request has stopped waiting.
  void waited(long nanos, boolean hasSeats) {
    Histogram.Series times =
        hasSeats
            ? queueSeries().waitingTimes
            : metrics.waitingTimes.labelValues(level, schema, "false");
    times.observe(nanos / NANOS_PER_SECOND);
  }

  /// A request has got its seats.
  void started(int requestSeats) {
    dispatched.inc();
    handledRequests.inc();
    seats.inc(requestSeats);
    seatsByOldName.inc(requestSeats);
  }

  /// A request was handled; it may still have its seats.
  void ended(long nanos, boolean isWatch) {
    handledRequests.dec();
    double seconds = nanos / NANOS_PER_SECOND;
    if (isWatch) {
      metrics.handlingTimes.labelValues(level, schema, "watch").observe(seconds);
    } else {
      handlingTime.observe(seconds);
    }
  }

  /// The seats of a request are free.
  void freed(int requestSeats) {
    seats.dec(requestSeats);
    seatsByOldName.dec(requestSeats);
  }
}

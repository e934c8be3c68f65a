package io.binnacle.kernel.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// The metrics of the controllers' work queues and of their Leases, with the names and labels of
/// kube-controller-manager. Thread-safe.
public final class WorkQueueMetrics {
  /// From 10 nanoseconds to 1000 seconds, as upstream.
  private static final double[] BUCKETS = {
    1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 1e-3, 1e-2, 0.1, 1, 10, 100, 1000
  };

  private final Map<String, Supplier<QueueState>> queues = new ConcurrentSkipListMap<>();
  private final Map<String, Boolean> leases = new ConcurrentHashMap<>();
  private final Counter additions;
  private final Counter retries;
  private final HistogramFamily waits =
      new HistogramFamily(
          "workqueue_queue_duration_seconds",
          "How long in seconds an item stays in workqueue before being requested.",
          BUCKETS,
          "name");
  private final HistogramFamily work =
      new HistogramFamily(
          "workqueue_work_duration_seconds",
          "How long in seconds processing an item from workqueue takes.",
          BUCKETS,
          "name");
  private final StateGauges depths =
      new StateGauges("workqueue_depth", "Current depth of workqueue", "name");
  private final StateGauges unfinished =
      new StateGauges(
          "workqueue_unfinished_work_seconds",
          "How many seconds of work has done that is in progress and hasn't been observed by"
              + " work_duration. Large values indicate stuck threads.",
          "name");
  private final StateGauges longest =
      new StateGauges(
          "workqueue_longest_running_processor_seconds",
          "How many seconds has the longest running processor for workqueue been running.",
          "name");

  /// The state of a queue.
  ///
  /// @param depth the number of keys that wait for a worker
  /// @param unfinishedSeconds the total time for which the workers have had their current keys
  /// @param longestSeconds the longest time for which a worker has had its current key
  public record QueueState(int depth, double unfinishedSeconds, double longestSeconds) {}

  /// Records the events of one queue, whose time series are there from the beginning.
  public static final class Recorder {
    private final CounterDataPoint additions;
    private final CounterDataPoint retries;
    private final HistogramFamily.Series waits;
    private final HistogramFamily.Series work;

    private Recorder(WorkQueueMetrics metrics, String name) {
      this.additions = metrics.additions.labelValues(name);
      this.retries = metrics.retries.labelValues(name);
      this.waits = metrics.waits.series(name);
      this.work = metrics.work.series(name);
    }

    public void countAddition() {
      additions.inc();
    }

    public void countRetry() {
      retries.inc();
    }

    /// Records how long a key has waited for a worker.
    public void recordWait(Duration time) {
      waits.observe(time.toNanos() / 1e9);
    }

    /// Records how long a worker has had a key.
    public void recordWork(Duration time) {
      work.observe(time.toNanos() / 1e9);
    }
  }

  WorkQueueMetrics(PrometheusRegistry registry) {
    additions =
        counter(registry, "workqueue_adds_total", "Total number of adds handled by workqueue");
    retries =
        counter(
            registry, "workqueue_retries_total", "Total number of retries handled by workqueue");
    GaugeWithCallback.builder()
        .name("leader_election_master_status")
        .help(
            "Gauge of if the reporting system is master of the relevant lease, 0 indicates backup,"
                + " 1 indicates master.")
        .labelNames("name")
        .callback(value -> leases.forEach((name, held) -> value.call(held ? 1 : 0, name)))
        .register(registry);
  }

  private static Counter counter(PrometheusRegistry registry, String name, String help) {
    return Counter.builder()
        .name(name)
        .help(help)
        .labelNames("name")
        .withoutExemplars()
        .register(registry);
  }

  /// Returns the recorder of a queue.
  ///
  /// @param name the name of the controller
  public Recorder recorder(String name) {
    return new Recorder(this, name);
  }

  /// Shows the state of a queue until [#unregister].
  public void register(String name, Supplier<QueueState> state) {
    queues.put(name, state);
  }

  public void unregister(String name) {
    queues.remove(name);
  }

  /// Sets whether this server holds a Lease of controllers.
  public void setHeld(String lease, boolean isHeld) {
    leases.put(lease, isHeld);
  }

  /// Writes the metrics that are not in the registry.
  void write(ScrapeOutput out) {
    waits.write(out);
    work.write(out);
    Map<String, QueueState> states = new LinkedHashMap<>();
    queues.forEach((name, state) -> states.put(name, state.get()));
    writeStates(depths, states, QueueState::depth, out);
    writeStates(unfinished, states, QueueState::unfinishedSeconds, out);
    writeStates(longest, states, QueueState::longestSeconds, out);
  }

  private static void writeStates(
      StateGauges gauges,
      Map<String, QueueState> states,
      ToDoubleFunction<QueueState> value,
      ScrapeOutput out) {
    gauges.write(
        states.entrySet(),
        out,
        queue ->
            gauges.startLine(out, queue.getKey()).endLine(value.applyAsDouble(queue.getValue())));
  }
}

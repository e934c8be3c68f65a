package io.binnacle.controllermanager;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// The metrics of the controllers' work queues and of their Leases, with the names and labels of
/// kube-controller-manager. Thread-safe.
public final class WorkQueueMetrics {
  /// From 10 nanoseconds to 1000 seconds, as upstream.
  private static final double[] BUCKETS = {
    1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 1e-3, 1e-2, 0.1, 1, 10, 100, 1000
  };

  private final Map<String, Supplier<QueueState>> queues = new ConcurrentHashMap<>();
  private final Map<String, Boolean> leases = new ConcurrentHashMap<>();
  private final Counter additions;
  private final Counter retries;
  private final Histogram waits;
  private final Histogram work;

  /// The state of a queue.
  ///
  /// @param depth the number of keys that wait for a worker
  /// @param unfinishedSeconds the total time for which the workers have had their current keys
  /// @param longestSeconds the longest time for which a worker has had its current key
  /// @param failing the number of keys whose last reconciliation failed
  public record QueueState(
      int depth, double unfinishedSeconds, double longestSeconds, int failing) {}

  /// A running queue, with its totals since the server started.
  public record QueueSummary(String name, QueueState state, long additions, long retries) {}

  /// Records the events of one queue, whose time series are there from the beginning.
  public static final class Recorder {
    private final CounterDataPoint additions;
    private final CounterDataPoint retries;
    private final Histogram.Series waits;
    private final Histogram.Series work;

    private Recorder(WorkQueueMetrics metrics, String name) {
      this.additions = metrics.additions.labelValues(name);
      this.retries = metrics.retries.labelValues(name);
      this.waits = metrics.waits.labelValues(name);
      this.work = metrics.work.labelValues(name);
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

  public WorkQueueMetrics(MetricRegistry registry) {
    additions =
        registry.counter(
            "workqueue_adds_total", "Total number of adds handled by workqueue", "name");
    retries =
        registry.counter(
            "workqueue_retries_total", "Total number of retries handled by workqueue", "name");
    waits =
        registry.histogram(
            "workqueue_queue_duration_seconds",
            "How long in seconds an item stays in workqueue before being requested.",
            BUCKETS,
            "name");
    work =
        registry.histogram(
            "workqueue_work_duration_seconds",
            "How long in seconds processing an item from workqueue takes.",
            BUCKETS,
            "name");
    registerState(registry, "workqueue_depth", "Current depth of workqueue", QueueState::depth);
    registerState(
        registry,
        "workqueue_unfinished_work_seconds",
        "How many seconds of work has done that is in progress and hasn't been observed"
            + " by work_duration. Large values indicate stuck threads. One can deduce the number"
            + " of stuck threads by observing the rate at which this increases.",
        QueueState::unfinishedSeconds);
    registerState(
        registry,
        "workqueue_longest_running_processor_seconds",
        "How many seconds has the longest running processor for workqueue been running.",
        QueueState::longestSeconds);
    registry.gaugesFrom(
        "leader_election_master_status",
        "Gauge of if the reporting system is master of the relevant lease, 0 indicates"
            + " backup, 1 indicates master. 'name' is the string used to identify the lease."
            + " Please make sure to group by name.",
        series -> leases.forEach((name, held) -> series.call(held ? 1 : 0, name)),
        "name");
  }

  private void registerState(
      MetricRegistry registry, String name, String help, ToDoubleFunction<QueueState> value) {
    registry.gaugesFrom(
        name,
        help,
        series ->
            queues.forEach((queue, state) -> series.call(value.applyAsDouble(state.get()), queue)),
        "name");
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

  /// Returns the queues that run on this server, sorted by name.
  public List<QueueSummary> summaries() {
    return queues.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(
            queue ->
                new QueueSummary(
                    queue.getKey(),
                    queue.getValue().get(),
                    additions.labelValues(queue.getKey()).getLongValue(),
                    retries.labelValues(queue.getKey()).getLongValue()))
        .toList();
  }

  /// Sets whether this server holds a Lease of controllers.
  public void setHeld(String lease, boolean isHeld) {
    leases.put(lease, isHeld);
  }
}

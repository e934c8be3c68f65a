package io.binnacle.controllermanager;

import io.binnacle.kernel.metrics.Histogram;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.MetricTable;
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
  private static final MetricTable TABLE = new MetricTable(WorkQueueMetrics.class);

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
      waits.observe(time);
    }

    /// Records how long a worker has had a key.
    public void recordWork(Duration time) {
      work.observe(time);
    }
  }

  public WorkQueueMetrics(MetricRegistry registry) {
    additions = registry.counter(TABLE.get("workqueue_adds_total"));
    retries = registry.counter(TABLE.get("workqueue_retries_total"));
    waits = registry.histogram(TABLE.get("workqueue_queue_duration_seconds"));
    work = registry.histogram(TABLE.get("workqueue_work_duration_seconds"));
    registerState(registry, "workqueue_depth", QueueState::depth);
    registerState(registry, "workqueue_unfinished_work_seconds", QueueState::unfinishedSeconds);
    registerState(
        registry, "workqueue_longest_running_processor_seconds", QueueState::longestSeconds);
    registry.gaugesFrom(
        TABLE.get("leader_election_master_status"),
        series -> leases.forEach((name, held) -> series.call(held ? 1 : 0, name)));
  }

  private void registerState(
      MetricRegistry registry, String name, ToDoubleFunction<QueueState> value) {
    registry.gaugesFrom(
        TABLE.get(name),
        series ->
            queues.forEach((queue, state) -> series.call(value.applyAsDouble(state.get()), queue)));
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

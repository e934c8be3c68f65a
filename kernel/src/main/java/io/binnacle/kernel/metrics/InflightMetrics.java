package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import io.prometheus.metrics.core.metrics.Gauge;

/// The metrics of executing and waiting requests, with kube-apiserver's names, labels and buckets.
/// Thread-safe.
public final class InflightMetrics {
  private final Phase executing;
  private final Phase waiting;

  /// The requests in one phase.
  public record Phase(InflightRequests readOnly, InflightRequests mutating) {
    /// Sets how many requests may be in this phase at a time; 0 for no limit.
    public void setLimits(long readOnlyLimit, long mutatingLimit) {
      readOnly.setLimit(readOnlyLimit);
      mutating.setLimit(mutatingLimit);
    }
  }

  InflightMetrics(MetricRegistry registry) {
    Histogram utilization =
        registry.histogram(KERNEL.get("apiserver_flowcontrol_read_vs_write_current_requests"));
    executing = newPhase(utilization, "executing");
    waiting = newPhase(utilization, "waiting");
    registerHighest(registry, "apiserver_current_inflight_requests", executing);
    registerHighest(registry, "apiserver_current_inqueue_requests", waiting);
  }

  private static Phase newPhase(Histogram utilization, String name) {
    return new Phase(
        new InflightRequests(System::nanoTime, utilization.labelValues(name, "readOnly")),
        new InflightRequests(System::nanoTime, utilization.labelValues(name, "mutating")));
  }

  private static void registerHighest(MetricRegistry registry, String name, Phase phase) {
    Gauge highest = registry.gauge(KERNEL.get(name));
    // Reading a counter also updates its histogram.
    registry.beforeScrape(
        () -> {
          highest.labelValues("readOnly").set(phase.readOnly().highestInLastSecond());
          highest.labelValues("mutating").set(phase.mutating().highestInLastSecond());
        });
  }

  /// Returns the requests in flight, without watches and other long-running requests.
  public Phase executing() {
    return executing;
  }

  /// Returns the requests that wait in a queue.
  public Phase waiting() {
    return waiting;
  }
}

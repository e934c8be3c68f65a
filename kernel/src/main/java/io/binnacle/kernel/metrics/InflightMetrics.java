package io.binnacle.kernel.metrics;

import io.prometheus.metrics.core.metrics.Gauge;

/// The metrics of executing and waiting requests, with kube-apiserver's names, labels and buckets.
/// Thread-safe.
public final class InflightMetrics {
  private static final String KIND = "request_kind";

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
        registry.histogram(
            "apiserver_flowcontrol_read_vs_write_current_requests",
            "Observations, at the end of every nanosecond, of the number of requests (as"
                + " a fraction of the relevant limit) waiting or in regular stage of execution",
            new double[] {
              0, 0.001, 0.01, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99, 1
            },
            "phase",
            KIND);
    executing = newPhase(utilization, "executing");
    waiting = newPhase(utilization, "waiting");
    registerHighest(
        registry,
        "apiserver_current_inflight_requests",
        "Maximal number of currently used inflight request limit of this apiserver per request"
            + " kind in last second.",
        executing);
    registerHighest(
        registry,
        "apiserver_current_inqueue_requests",
        "Maximal number of queued requests in this apiserver per request kind in last" + " second.",
        waiting);
  }

  private static Phase newPhase(Histogram utilization, String name) {
    return new Phase(
        new InflightRequests(System::nanoTime, utilization.labelValues(name, "readOnly")),
        new InflightRequests(System::nanoTime, utilization.labelValues(name, "mutating")));
  }

  private static void registerHighest(
      MetricRegistry registry, String name, String help, Phase phase) {
    Gauge highest = registry.gauge(name, help, KIND);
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

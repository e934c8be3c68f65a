package io.binnacle.kernel.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;

/// The metrics of `/metrics/slis`: the results of health checks. They are service level indicators,
/// few enough to be scraped often. Thread-safe.
public final class HealthcheckMetrics {
  private final MetricRegistry registry = new MetricRegistry();
  private final Gauge last;
  private final Counter total;

  public HealthcheckMetrics() {
    last =
        registry.gauge(
            "kubernetes_healthcheck",
            "This metric records the result of a single healthcheck.",
            "name",
            "type");
    total =
        registry.counter(
            "kubernetes_healthchecks_total",
            "This metric records the results of all healthcheck.",
            "name",
            "type",
            "status");
    ProcessMetrics.registerStartTime(registry);
  }

  /// Records the result of a check.
  ///
  /// @param name the name of the check
  /// @param type `healthz`, `livez` or `readyz`
  public void observe(String name, String type, boolean healthy) {
    last.labelValues(name, type).set(healthy ? 1 : 0);
    total.labelValues(name, type, healthy ? "success" : "error").inc();
  }

  /// All of these metrics in Prometheus' text format.
  public byte[] scrape() {
    return registry.scrape();
  }
}

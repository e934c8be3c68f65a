package io.binnacle.kernel.metrics;

import static io.binnacle.kernel.metrics.MetricTable.KERNEL;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;

/// The metrics of `/metrics/slis`: the results of health checks. They are service level indicators,
/// few enough to be scraped often. Thread-safe.
public final class HealthcheckMetrics {
  private final MetricRegistry registry = new MetricRegistry();
  private final Gauge last;
  private final Counter total;

  public HealthcheckMetrics() {
    last = registry.gauge(KERNEL.get("kubernetes_healthcheck"));
    total = registry.counter(KERNEL.get("kubernetes_healthchecks_total"));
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

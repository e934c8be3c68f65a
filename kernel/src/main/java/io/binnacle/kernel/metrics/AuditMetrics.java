package io.binnacle.kernel.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// The metrics of the audit log, with kube-apiserver's names and labels. Thread-safe.
public final class AuditMetrics {
  private final Counter events;
  private final Counter errors;
  private final Counter levels;
  private final Counter rejectedRequests;

  AuditMetrics(PrometheusRegistry registry) {
    events =
        counter(
            registry,
            "event_total",
            "Counter of audit events generated and sent to the audit backend.");
    errors =
        counter(
            registry,
            "error_total",
            "Counter of audit events that failed to be audited properly. Plugin identifies the"
                + " plugin affected by the error.",
            "plugin");
    levels =
        counter(
            registry,
            "level_total",
            "Counter of policy levels for audit events (1 per request).",
            "level");
    rejectedRequests =
        counter(
            registry,
            "requests_rejected_total",
            "Counter of apiserver requests rejected due to an error in audit logging backend.");
  }

  private static Counter counter(
      PrometheusRegistry registry, String name, String help, String... labels) {
    return Counter.builder()
        .name("apiserver_audit_" + name)
        .help(help)
        .labelNames(labels)
        .withoutExemplars()
        .register(registry);
  }

  /// Counts an event that is handed to the backends.
  public void countEvent() {
    events.inc();
  }

  /// Counts events that were lost.
  ///
  /// @param plugin which part lost them: `log`, `webhook`, `buffered`, `truncate` or a sink's name
  public void countLost(String plugin, int lost) {
    errors.labelValues(plugin).inc(lost);
  }

  /// Counts a request by the level of its policy rule.
  public void countLevel(String level) {
    levels.labelValues(level).inc();
  }

  /// Counts a request that was refused because it could not be recorded.
  public void countRejectedRequest() {
    rejectedRequests.inc();
  }
}

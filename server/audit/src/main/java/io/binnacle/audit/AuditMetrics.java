package io.binnacle.audit;

import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.MetricTable;
import io.prometheus.metrics.core.metrics.Counter;

/// The metrics of the audit log, with kube-apiserver's names and labels. Thread-safe.
public final class AuditMetrics {
  private static final MetricTable TABLE = new MetricTable(AuditMetrics.class);

  private final Counter events;
  private final Counter errors;
  private final Counter levels;
  private final Counter rejectedRequests;

  public AuditMetrics(MetricRegistry registry) {
    events = registry.counter(TABLE.get("apiserver_audit_event_total"));
    errors = registry.counter(TABLE.get("apiserver_audit_error_total"));
    levels = registry.counter(TABLE.get("apiserver_audit_level_total"));
    rejectedRequests = registry.counter(TABLE.get("apiserver_audit_requests_rejected_total"));
  }

  /// Counts an event that is handed to the backends.
  void countEvent() {
    events.inc();
  }

  /// Exports the count of a part's lost events as 0. Prometheus sees no increase in the first
  /// sample of a series.
  void register(String plugin) {
    errors.initLabelValues(plugin);
  }

  /// Counts events that were lost.
  ///
  /// @param plugin which part lost them: `log`, `webhook`, `buffered`, `truncate` or a sink's name
  void countLost(String plugin, int lost) {
    errors.labelValues(plugin).inc(lost);
  }

  /// Counts a request by the level of its policy rule.
  void countLevel(String level) {
    levels.labelValues(level).inc();
  }

  /// Counts a request that was refused because it could not be recorded.
  void countRejectedRequest() {
    rejectedRequests.inc();
  }
}

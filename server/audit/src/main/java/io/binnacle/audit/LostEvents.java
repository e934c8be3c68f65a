package io.binnacle.audit;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the events that a backend loses. Logs when the loss begins and when it is over, not each
/// event. Thread-safe.
final class LostEvents {
  private static final Logger LOG = LoggerFactory.getLogger(LostEvents.class);

  private final String plugin;
  private final AuditMetrics metrics;

  /// The events lost since the backend last worked.
  private final AtomicLong lost = new AtomicLong();

  /// @param plugin the backend's name in the metrics
  LostEvents(String plugin, AuditMetrics metrics) {
    this.plugin = plugin;
    this.metrics = metrics;
    metrics.register(plugin);
  }

  void add(int count, String reason) {
    metrics.countLost(plugin, count);
    if (lost.getAndAdd(count) == 0) {
      LOG.atError()
          .addKeyValue("backend", plugin)
          .addKeyValue("reason", reason)
          .log(
              "audit events are being lost; apiserver_audit_error_total counts them until the"
                  + " problem is fixed");
    }
  }

  /// Notes that the backend works.
  void none() {
    if (lost.get() == 0) {
      return;
    }
    long before = lost.getAndSet(0);
    if (before > 0) {
      LOG.atInfo()
          .addKeyValue("backend", plugin)
          .addKeyValue("lost", before)
          .log("audit events are being recorded again");
    }
  }
}

package io.binnacle.audit;

import io.binnacle.audit.AuditPolicy.Decision;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.audit.Auditor;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.model.UserInfo;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/// The audit log of a server: decides by its policy what is recorded, and hands the events to all
/// backends. Thread-safe.
public final class AuditLog implements Auditor, AutoCloseable {
  private final AuditPolicy policy;
  private final List<ConnectedBackend> backends;
  private final AuditMetrics metrics;
  private final Clock clock;

  /// A backend with the way there.
  ///
  /// @param isStrict whether requests are refused when it loses their first event
  record ConnectedBackend(AuditBackend backend, boolean isStrict) {}

  AuditLog(AuditPolicy policy, List<ConnectedBackend> backends, AuditMetrics metrics, Clock clock) {
    this.policy = policy;
    this.backends = List.copyOf(backends);
    this.metrics = metrics;
    this.clock = clock;
  }

  @Override
  public AuditTrail begin(
      RawRequest request,
      String auditId,
      AccessRequest access,
      boolean isLongRunning,
      RequestTrace trace) {
    return new RequestAuditTrail(
        this, AuditedRequest.of(request, auditId, access, isLongRunning, clock.instant()), trace);
  }

  Decision decide(UserInfo user, AccessRequest access) {
    Decision decision = policy.decide(user, access);
    metrics.countLevel(decision.level().word());
    return decision;
  }

  Instant now() {
    return clock.instant();
  }

  /// Hands an event to the backends.
  ///
  /// @return false when a strict one has lost it
  boolean process(AuditEvent event) {
    metrics.countEvent();
    List<EncodedEvent> encoded = List.of(EncodedEvent.of(event));
    boolean recorded = true;
    for (ConnectedBackend connected : backends) {
      recorded &= connected.backend().write(encoded) || !connected.isStrict();
    }
    if (!recorded && event.stage() == AuditStage.REQUEST_RECEIVED) {
      metrics.countRejectedRequest();
    }
    return recorded;
  }

  @Override
  public void close() {
    backends.forEach(connected -> connected.backend().close());
  }
}

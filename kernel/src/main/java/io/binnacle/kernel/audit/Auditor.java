package io.binnacle.kernel.audit;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.authorization.AccessRequest;

/// Starts the audit trail of each request. Thread-safe.
@FunctionalInterface
public interface Auditor {
  /// Starts the trail of a request that has just been received.
  ///
  /// @param access what the request does; its user is not known yet
  /// @param isLongRunning whether the response continues until one side ends it
  /// @param trace measures how long the request takes
  AuditTrail begin(
      RawRequest request,
      String auditId,
      AccessRequest access,
      boolean isLongRunning,
      RequestTrace trace);
}

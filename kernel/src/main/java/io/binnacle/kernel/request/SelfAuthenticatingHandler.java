package io.binnacle.kernel.request;

import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import java.util.Optional;

/// Handles a path before the pipeline's authentication, because its requests carry their own
/// credentials. Thread-safe.
@FunctionalInterface
public interface SelfAuthenticatingHandler {
  /// Returns the response; empty when the path belongs to another handler.
  ///
  /// @param audit receives the user once the handler has authenticated it
  /// @throws io.binnacle.apimachinery.error.ApiException when the request fails
  Optional<Response> answer(RawRequest request, AuditTrail audit);
}

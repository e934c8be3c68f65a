package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.Deadline;
import java.util.Optional;

/// Finds the servers of aggregated APIs. Thread-safe.
@FunctionalInterface
public interface AggregatedApiFinder {

  /// Returns the server to which requests for a path are passed on; empty when this server answers
  /// them itself.
  Optional<ApiServer> find(String path);

  /// A server of aggregated APIs.
  @FunctionalInterface
  interface ApiServer {
    /// Passes a request on and returns the response.
    Response answer(AuthorizedCall call);
  }

  /// A request that its user is authorized to make.
  ///
  /// @param info what the request was authorized for
  /// @param user the user, after impersonation
  /// @param deadline when the response must have ended; empty for long-running requests
  record AuthorizedCall(
      RawRequest raw,
      RequestInfo info,
      UserInfo user,
      String auditId,
      Optional<Deadline> deadline) {}
}

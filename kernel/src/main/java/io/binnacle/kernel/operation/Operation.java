package io.binnacle.kernel.operation;

import io.binnacle.kernel.exchange.Response;

/// Handles the requests of one verb. Thread-safe.
public interface Operation {

  /// Handles a request, after the dispatcher has checked that the resource supports its verb and
  /// path.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException when the request fails
  Response execute(RequestTarget target);
}

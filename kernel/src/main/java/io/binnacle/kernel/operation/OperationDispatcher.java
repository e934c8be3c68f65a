package io.binnacle.kernel.operation;

import io.binnacle.kernel.exchange.Response;

/// Handles requests for resources. Thread-safe; blocks.
public interface OperationDispatcher {

  /// Handles the request.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException when the request fails
  Response dispatch(OperationRequest request);
}

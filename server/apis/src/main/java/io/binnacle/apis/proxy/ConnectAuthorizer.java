package io.binnacle.apis.proxy;

import io.binnacle.kernel.operation.OperationRequest;
import java.util.Optional;

/// Checks that the user of a GET request for `exec`, `attach` or `portforward` may also `create`
/// the subresource: permission to read must not be enough to run a command. Thread-safe.
@FunctionalInterface
public interface ConnectAuthorizer {

  /// Returns why the user is not authorized; empty if the user is.
  Optional<String> refusal(OperationRequest request);
}

package io.binnacle.kernel.write;

import io.binnacle.kernel.operation.OperationRequest;
import java.util.Optional;

/// Checks that the user of a request may also use another verb on its object. Thread-safe.
@FunctionalInterface
public interface VerbAuthorizer {
  /// Returns the authorizers' reason, which may be blank, if the user may not; empty if the user
  /// may.
  Optional<String> refusal(OperationRequest request, String verb);
}

package io.binnacle.kernel.write;

import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.RequestTarget;

/// Checks that the user of an update may also create the object, when the update creates it.
@FunctionalInterface
public interface CreateOnUpdateAuthorizer {

  /// @throws io.binnacle.apimachinery.error.ApiException 403 when the user may not
  void check(OperationRequest request);

  /// As [#check(OperationRequest)].
  default void check(RequestTarget target) {
    check(target.request());
  }
}

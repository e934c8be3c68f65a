package io.binnacle.kernel.write;

import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.spi.value.ObjectValue;

/// Answers one kind of review, such as SubjectAccessReview. Thread-safe.
@FunctionalInterface
public interface Reviewer {

  /// Returns the review with its status.
  ///
  /// @param request the request, with its user
  /// @throws io.binnacle.apimachinery.error.ApiException when the review is invalid
  ObjectValue review(OperationRequest request, ObjectValue review);
}

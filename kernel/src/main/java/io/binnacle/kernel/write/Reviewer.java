package io.binnacle.kernel.write;

import java.util.function.Consumer;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.spi.value.ObjectValue;

/// Answers one kind of review, such as SubjectAccessReview. Thread-safe.
@FunctionalInterface
public interface Reviewer {

  /// Returns the review with its status.
  ///
  /// @param request the request, with its user
  /// @param validatingAdmission must be called with the complete review before it is answered;
  ///   throws if a plugin denies it
  /// @throws io.binnacle.apimachinery.error.ApiException when the review is invalid or denied
  ObjectValue review(
      OperationRequest request, ObjectValue review, Consumer<ObjectValue> validatingAdmission);
}

package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// The errors with which kube-apiserver rejects patches.
final class PatchErrors {
  /// The details of an error that is not about a particular object.
  private static final Status.Details EMPTY_DETAILS = Status.Details.of("", "", "");

  private PatchErrors() {}

  /// Returns the error for a well-formed patch that cannot be applied. The cause is logged, not
  /// sent to the client.
  static ApiException unprocessable(Exception cause) {
    return new ApiException(
        new Status(
            422,
            "Invalid",
            "the server rejected our request due to an error in our request",
            Optional.of(EMPTY_DETAILS)),
        cause);
  }

  /// Returns the error for a value that does not have the JSON type of an example.
  static ApiException wrongType(Value example, Value actual) {
    return ApiErrors.withoutReason(
        "expected a %s, but received a %s"
            .formatted(GoValues.type(example), GoValues.type(actual)));
  }
}

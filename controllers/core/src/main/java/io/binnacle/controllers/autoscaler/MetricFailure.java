package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;

/// Creates the exceptions for metrics from which no number of replicas can be calculated.
final class MetricFailure {
  /// The message of the API server for an API that is not served.
  private static final String NOT_SERVED = "404 page not found";

  private static final String NO_TARGET = "NO_TARGET";

  private MetricFailure() {}

  static SpiException of(String message) {
    return new SpiException(ErrorKind.CALLER, "NO_METRIC", message);
  }

  /// Returns the failure of a metric without a target that suits its type.
  ///
  /// @param type `object` or `external`
  static SpiException noTarget(String type) {
    return new SpiException(
        ErrorKind.CALLER,
        NO_TARGET,
        "invalid %s metric source: neither a value target nor an average value target was set"
            .formatted(type));
  }

  static boolean isNoTarget(SpiException failure) {
    return failure.code().equals(NO_TARGET);
  }

  /// Returns an exception with the message of its cause after a prefix.
  static SpiException of(String prefix, SpiException cause) {
    return new SpiException(cause.kind(), cause.code(), prefix + ": " + cause.getMessage(), cause);
  }

  /// Returns the failure of a request to an API for metrics.
  ///
  /// @param api the kind of the API, e.g. `resource`
  static SpiException ofApi(String api, GroupVersionResource resource, ApiFailure cause) {
    String message =
        NOT_SERVED.equals(cause.getMessage())
            ? "the server could not find the requested resource (get "
                + resource.qualifiedResource()
                + ")"
            : String.valueOf(cause.getMessage());
    return new SpiException(
        cause.kind(),
        cause.code(),
        "unable to fetch metrics from " + api + " metrics API: " + message,
        cause);
  }
}

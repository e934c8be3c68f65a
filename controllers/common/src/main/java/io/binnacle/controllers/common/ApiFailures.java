package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.Status;

/// Recognizes errors of the API server after which a controller need not try again.
public final class ApiFailures {
  private static final int NOT_FOUND = 404;

  private ApiFailures() {}

  /// Whether the object does not exist, for example because it has been deleted.
  public static boolean isNotFound(ApiFailure failure) {
    return failure.status().code() == NOT_FOUND;
  }

  /// Whether an object could not be created because its namespace is being deleted.
  public static boolean isNamespaceTerminating(ApiFailure failure) {
    return failure.status().details().stream()
        .flatMap(details -> details.causes().stream())
        .map(Status.Cause::reason)
        .anyMatch("NamespaceTerminating"::equals);
  }
}

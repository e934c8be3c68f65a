package io.binnacle.controllers.common;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.Status;
import java.util.stream.Stream;

/// The errors of the API server after which a controller usually need not try again.
public enum ExpectedFailure {
  /// The object does not exist, for example because it has been deleted.
  NOT_FOUND,

  /// The object has changed, or another object has its name.
  CONFLICT,

  /// An object cannot be created because its namespace is being deleted.
  NAMESPACE_TERMINATING;

  /// One or more requests whose responses the caller does not need.
  @FunctionalInterface
  public interface Request {
    void send() throws ApiFailure;
  }

  public boolean matches(ApiFailure failure) {
    return switch (this) {
      case NOT_FOUND -> failure.status().code() == 404;
      case CONFLICT -> failure.kind() == ErrorKind.CONFLICT;
      case NAMESPACE_TERMINATING ->
          failure.status().details().stream()
              .flatMap(details -> details.causes().stream())
              .map(Status.Cause::reason)
              .anyMatch("NamespaceTerminating"::equals);
    };
  }

  /// Sends a request, and throws only the failures that are not expected.
  ///
  /// @return false after an expected failure
  public static boolean attempt(Request request, ExpectedFailure... expected) throws ApiFailure {
    try {
      request.send();
      return true;
    } catch (ApiFailure e) {
      if (Stream.of(expected).anyMatch(failure -> failure.matches(e))) {
        return false;
      }
      throw e;
    }
  }
}

package io.binnacle.apimachinery.error;

import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Ends a request with a `Status`. Made by [ApiErrors] and turned into a response at the end of the
/// request pipeline.
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int SERVER_ERROR = 500;

  private final transient Status status;
  private final String continueToken;
  private final FailureSource source;

  public ApiException(Status status) {
    this(status, "");
  }

  /// Creates the error for an expired `continue` token. With the token in the error, clients can
  /// continue the list at a newer revision, although the whole list is then inconsistent.
  ///
  /// @param continueToken the token to continue with; empty for none
  public ApiException(Status status, String continueToken) {
    this(status, continueToken, FailureSource.NONE);
  }

  public ApiException(Status status, FailureSource source) {
    this(status, "", source);
  }

  private ApiException(Status status, String continueToken, FailureSource source) {
    // Clients' errors, such as 404 and 409, are routine and never logged with a stack trace, which
    // would be a tenth of their cost.
    super(
        status.message(),
        /* cause= */ null,
        /* enableSuppression= */ true,
        /* writableStackTrace= */ status.code() >= SERVER_ERROR);
    this.status = status;
    this.continueToken = continueToken;
    this.source = source;
  }

  /// Creates an error whose cause is logged but not sent to the client.
  public ApiException(Status status, Throwable cause) {
    super(status.message(), cause);
    this.status = status;
    this.continueToken = "";
    this.source = FailureSource.NONE;
  }

  /// Returns the server's error that made a plugin fail, for example because the store is
  /// unavailable. Empty if the plugin itself caused the failure.
  public static Optional<ApiException> causeOf(Throwable failure) {
    for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof ApiException apiException) {
        return Optional.of(apiException);
      }
    }
    return Optional.empty();
  }

  public Status status() {
    return status;
  }

  public FailureSource source() {
    return source;
  }

  /// Returns the `Status` that is sent to clients.
  public ObjectValue toValue() {
    ObjectValue value = status.toValue();
    return continueToken.isEmpty()
        ? value
        : value.withAt(Value.of(continueToken), "metadata", "continue");
  }
}

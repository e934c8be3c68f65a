package io.binnacle.kernel.registry;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.StorageException;
import java.util.List;

/// Translates failures of the store into API errors.
public final class StorageErrors {
  /// After how many seconds clients should repeat a request that failed temporarily.
  static final int RETRY_SECONDS = 1;

  private StorageErrors() {}

  /// Translates the failure of a read. Timeouts get a `Retry-After` header, without which client-go
  /// does not repeat a request that failed with 429 or 5xx.
  public static ApiException translate(StorageException failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure.reason()) {
      case COMPACTED -> ApiErrors.expired("The resourceVersion for the provided list is too old.");
      // The requested revision is not known here: the message says 0.
      case FUTURE_REVISION -> tooLargeVersion(0, failure.revision());
      case NO_LEADER, CLOSED -> unavailable(failure);
      case TIMEOUT ->
          ApiErrors.timeout("the store did not respond in time: " + message, RETRY_SECONDS);
      case INDETERMINATE ->
          ApiErrors.outcomeUnknown("the outcome of the request is unknown: " + message);
      case SLOW_CONSUMER -> ApiErrors.expired("the watch could not keep up: " + message);
      case NO_SPACE ->
          new ApiException(
              Status.failure(
                  507,
                  "InsufficientStorage",
                  "the store is full; delete objects first: " + message),
              failure);
      case TOO_LARGE -> ApiErrors.tooLarge("Request entity too large: " + message);
      case MEMBER -> new ApiException(Status.failure(409, "Conflict", message));
      case UNSUPPORTED -> new ApiException(Status.failure(501, "NotImplemented", message));
      case CORRUPT, ENGINE_FAILED, LEASE_NOT_FOUND -> ApiErrors.internal(message, failure);
    };
  }

  /// Translates the failure of a commit, for which `TIMEOUT` means that nothing was applied.
  public static ApiException translateCommit(StorageException failure) {
    return failure.reason() == StorageException.Code.TIMEOUT
        ? unavailable(failure)
        : translate(failure);
  }

  /// Nothing was applied. A failure that will last has no `Retry-After` header: client-go would
  /// repeat the request ten times, and kubectl would seem to hang.
  private static ApiException unavailable(StorageException failure) {
    ApiException error =
        ApiErrors.unavailable(
            "the store is unavailable: " + failure.getMessage(),
            failure.isLasting() ? ApiErrors.NO_RETRY_AFTER : RETRY_SECONDS);
    // An error with a cause is logged, which a shutdown does not deserve.
    return failure.reason() == StorageException.Code.CLOSED
        ? error
        : new ApiException(error.status(), failure);
  }

  /// Returns the error for requests while the watch cache is loading, when an empty response would
  /// be wrong.
  static ApiException notLoaded() {
    return ApiErrors.unavailable(
        "the server is starting: the watch cache is still loading", RETRY_SECONDS);
  }

  /// Returns the error for a resourceVersion that does not exist yet.
  static ApiException tooLargeVersion(long requested, long current) {
    return ApiErrors.withCauses(
        504,
        "Timeout",
        "Timeout: Too large resource version: " + requested + ", current: " + current,
        List.of(new Status.Cause("ResourceVersionTooLarge", "Too large resource version", "")),
        RETRY_SECONDS);
  }

  /// Returns the error for a watch from a resourceVersion after which changes are compacted.
  static ApiException tooOldVersion(long requested, long oldest) {
    return ApiErrors.expired("too old resource version: " + requested + " (" + oldest + ")");
  }
}

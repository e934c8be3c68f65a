package io.binnacle.controllers.storagemigration;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import java.util.Optional;

/// The result of a pass over the objects of a resource.
///
/// @param remaining how many objects may still be stored in an outdated form
/// @param failure what ended the pass early
record MigrationProgress(int remaining, int total, Optional<SpiException> failure) {
  private static final int EXPIRED_CONTINUE_TOKEN = 410;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int FIRST_SERVER_ERROR = 500;

  /// Returns the result of a pass that could not list the objects.
  static MigrationProgress failed(ApiFailure failure) {
    return new MigrationProgress(0, 0, Optional.of(failure));
  }

  /// Whether the pass failed for a reason that can go away, unlike a rejected object.
  boolean isRetriable() {
    return failure.isPresent()
        && failure.get() instanceof ApiFailure response
        && (response.status().code() == EXPIRED_CONTINUE_TOKEN
            || response.status().code() == TOO_MANY_REQUESTS
            || response.status().code() >= FIRST_SERVER_ERROR);
  }
}

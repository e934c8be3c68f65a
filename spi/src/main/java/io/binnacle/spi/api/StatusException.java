package io.binnacle.spi.api;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.Status;

/// Ends a request with a chosen `Status`. The server does not log it as a failure of the plugin.
///
/// ```java
/// throw new StatusException(Status.failure(409, "Conflict", "the backup is not complete"));
/// ```
public final class StatusException extends SpiException {
  private static final long serialVersionUID = 1L;

  private final transient Status status;

  /// @throws IllegalArgumentException unless the code is between 400 and 599
  public StatusException(Status status) {
    super(ErrorKind.CALLER, "STATUS", status.message());
    if (status.code() < 400 || status.code() > 599) {
      throw new IllegalArgumentException("not the status code of a failure: " + status.code());
    }
    this.status = status;
  }

  public Status status() {
    return status;
  }
}

package io.binnacle.cli.join;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// Thrown when the server cannot join the cluster. The message is one line that names the flag.
public final class JoinException extends SpiException {
  JoinException(String message) {
    super(ErrorKind.UNAVAILABLE, "JOIN", message);
  }

  JoinException(String message, Throwable cause) {
    super(ErrorKind.UNAVAILABLE, "JOIN", message, cause);
  }
}

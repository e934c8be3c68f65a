package io.binnacle.cli.takeover;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// A line of a [FlagsFile] is invalid, or its meaning is not certain.
final class FlagsFileException extends SpiException {
  private final int line;

  /// @param line counted from 1
  FlagsFileException(int line, String problem) {
    super(ErrorKind.CALLER, "CONFIGURATION", problem);
    this.line = line;
  }

  int line() {
    return line;
  }
}

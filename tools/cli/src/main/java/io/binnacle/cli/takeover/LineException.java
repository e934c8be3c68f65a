package io.binnacle.cli.takeover;

/// A line of a [FlagsFile] is invalid, or its meaning is not certain.
final class LineException extends Exception {
  private final int line;

  /// @param line counted from 1
  LineException(int line, String problem) {
    super(problem);
    this.line = line;
  }

  int line() {
    return line;
  }
}

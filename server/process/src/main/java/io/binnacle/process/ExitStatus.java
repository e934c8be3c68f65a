package io.binnacle.process;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// The process's exit statuses.
public final class ExitStatus {
  /// Success, or a regular shutdown.
  public static final int CLEAN = 0;

  /// An error.
  public static final int FAILURE = 1;

  /// Invalid flags, arguments or configuration.
  public static final int USAGE = 2;

  /// A check found no problem, but could not check everything.
  public static final int UNCHECKED = 3;

  private ExitStatus() {}

  public static int of(SpiException failure) {
    return failure.kind() == ErrorKind.CALLER ? USAGE : FAILURE;
  }
}

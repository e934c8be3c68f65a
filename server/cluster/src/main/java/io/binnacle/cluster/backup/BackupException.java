package io.binnacle.cluster.backup;

import io.binnacle.files.FileErrors;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;

/// Thrown when a backup cannot be written or read. Passed as the cause of an [IOException] where
/// only that can be thrown.
public final class BackupException extends SpiException {
  private static final String CODE = "BACKUP";

  private BackupException(ErrorKind kind, String message) {
    super(kind, CODE, message);
  }

  private BackupException(ErrorKind kind, String message, Throwable cause) {
    super(kind, CODE, message, cause);
  }

  /// Returns the error for a damaged backup.
  static IOException damaged(String message) {
    return asIoException(new BackupException(ErrorKind.CORRUPT, message));
  }

  /// Returns the error for a key that is missing, not needed, wrong or malformed.
  static BackupException keyError(String message) {
    return new BackupException(ErrorKind.CALLER, message);
  }

  static IOException asIoException(BackupException failure) {
    return new IOException(failure.getMessage(), failure);
  }

  /// Converts a failure of reading or writing a backup.
  ///
  /// @param name the backup's name, for the message
  public static BackupException of(String name, IOException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BackupException known) {
        return known.withPrefix(name);
      }
    }
    return switch (failure) {
      case NoSuchFileException missing ->
          new BackupException(
              ErrorKind.CALLER, name + ": there is no such file or directory", missing);
      case AccessDeniedException denied ->
          new BackupException(ErrorKind.CALLER, name + ": permission denied", denied);
      default ->
          new BackupException(
              ErrorKind.UNAVAILABLE, name + ": " + FileErrors.reason(failure), failure);
    };
  }

  /// Returns this error with a name before its message, such as the backup's or a flag's.
  public BackupException withPrefix(String name) {
    return new BackupException(kind(), name + ": " + getMessage(), this);
  }
}

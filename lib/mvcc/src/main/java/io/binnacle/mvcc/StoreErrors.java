package io.binnacle.mvcc;

import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;

/// Failures that the stores report in the same way.
public final class StoreErrors {
  private StoreErrors() {}

  /// @throws StorageException `TIMEOUT` if it is too late to begin a commit
  public static void checkDeadline(Deadline deadline) throws StorageException {
    if (deadline.passed()) {
      throw new StorageException(Code.TIMEOUT, "the deadline passed before the commit began");
    }
  }

  /// Sleeps before a retry. An interrupt stays set, and causes a failure with this code and
  /// message.
  public static void pause(long millis, Code code, String message) throws StorageException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(code, message, e);
    }
  }
}

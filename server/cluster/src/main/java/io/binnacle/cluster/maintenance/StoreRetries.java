package io.binnacle.cluster.maintenance;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;

/// Repeats the calls of a starting server until its store is available.
public final class StoreRetries {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private StoreRetries() {}

  @FunctionalInterface
  public interface StoreCall<T> {
    T run() throws StorageException;
  }

  public static <T> T whileUnavailable(StoreCall<T> call)
      throws StorageException, InterruptedException {
    while (true) {
      try {
        return call.run();
      } catch (StorageException e) {
        if (e.kind() != ErrorKind.UNAVAILABLE) {
          throw e;
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}

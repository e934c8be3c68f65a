package io.binnacle.kernel.registry;

import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;

/// Finds values that the store would now keep in another form, although they read the same.
/// Thread-safe.

@FunctionalInterface
public interface StaleStoredValues {
  StaleStoredValues NONE = (_, _) -> false;

  /// Returns whether writing the value of a key again would change what the store keeps.
  boolean contains(Bytes key, ReadOptions options) throws StorageException;
}

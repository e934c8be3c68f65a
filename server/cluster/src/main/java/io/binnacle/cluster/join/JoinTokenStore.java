package io.binnacle.cluster.join;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Keeps join tokens, each in the form of a Secret. Thread-safe.
interface JoinTokenStore {
  /// @throws SpiException when the store is unavailable
  Optional<ObjectValue> find(JoinToken token) throws SpiException;

  /// Replaces a Secret, unless it was changed or deleted since [#find] returned it.
  ///
  /// @return whether it was replaced
  /// @throws SpiException when the store is unavailable
  boolean replace(ObjectValue secret) throws SpiException;
}

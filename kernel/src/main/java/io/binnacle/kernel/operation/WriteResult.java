package io.binnacle.kernel.operation;

import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.value.ObjectValue;

/// The result of a create or update.
public sealed interface WriteResult {

  /// The object as stored.
  ///
  /// @param created whether it is new
  record Stored(ObjectVersion version, boolean created) implements WriteResult {
    @Override
    public ObjectValue value() {
      return version.value();
    }
  }

  /// The object of a dry run, or the last state of an object that the update removed.
  record NotPersisted(ObjectValue value, boolean created) implements WriteResult {}

  ObjectValue value();

  boolean created();
}

package io.binnacle.apis.conversion;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;

/// Converts objects between a served version of a resource and its storage version, without losing
/// fields of the served version. Pure.
public interface Conversion {

  /// Returns the storage version.
  GroupVersionResource storage();

  /// Converts an object of the served version to the storage version.
  ObjectValue toStorage(ObjectValue served);

  /// Returns whether objects of the served version are validated in the storage version.
  default boolean isValidatedInStorageVersion() {
    return false;
  }

  /// Returns whether a stored object can change if it is converted to the served version and back.
  default boolean isLossy() {
    return false;
  }

  /// Converts a stored object to the served version.
  ObjectValue fromStorage(ObjectValue stored);

  /// Adds to a stored object the fields of a served one that the storage version's schema lacks.
  default ObjectValue withAdditionalFields(ObjectValue stored, ObjectValue served) {
    return stored;
  }
}

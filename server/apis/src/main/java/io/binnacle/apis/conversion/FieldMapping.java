package io.binnacle.apis.conversion;

import java.util.Optional;

/// A conversion that only moves fields. The served version needs no rules of its own: its objects
/// are prepared and validated in the storage version, whose paths errors therefore have. Pure.
public interface FieldMapping extends Conversion {

  /// Returns the conversion of a kind if it is one of these.
  static Optional<FieldMapping> of(Optional<Conversion> conversion) {
    return conversion.filter(FieldMapping.class::isInstance).map(FieldMapping.class::cast);
  }

  @Override
  default boolean isValidatedInStorageVersion() {
    return true;
  }

  /// Returns the path in the served version for one in the storage version.
  String servedPath(String storagePath);
}

package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Converts objects of a kind between its served versions. Server-side apply needs this, since each
/// manager can own fields in another version. Pure.
public interface VersionConverter {

  /// Converts an object to another version and normalizes it for that version's schema; empty if
  /// the version is not served.
  ///
  /// @param object an object in the version that its `apiVersion` names
  Optional<TypedObject> convert(ObjectValue object, String apiVersion);

  /// Returns whether a version of the kind is served.
  boolean serves(ObjectValue object, String apiVersion);

  /// Returns the error for an object that has a manager in this version. Empty if the version is
  /// served, or if managers in unknown versions are simply dropped, as for built-in kinds.
  default Optional<String> managerVersionError(String apiVersion) {
    return Optional.empty();
  }

  /// Whether an object may not match the schema of a version, as after a change of its CRD. The
  /// field manager then checks all of it, not only what changes.
  default boolean mayMismatch() {
    return false;
  }

  /// Returns the shape of a version without converting an object, which could call a webhook; empty
  /// if the version is not served.
  default Optional<ObjectShape> shapeOf(String apiVersion) {
    return convert(ObjectValue.of("apiVersion", Value.of(apiVersion)), apiVersion)
        .map(TypedObject::shape);
  }

  /// An object with the shape of its version.
  record TypedObject(ObjectValue object, ObjectShape shape) {
    /// Returns another object of the same version.
    TypedObject with(ObjectValue other) {
      return new TypedObject(other, shape);
    }
  }
}

package io.binnacle.apis.validation;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The validation rules of one kind beyond its schema and its metadata. They report errors on the
/// [ValidatedField] that they get.
@FunctionalInterface
public interface KindRules {
  /// Validates a new object.
  void validateCreate(ValidatedField object);

  /// Validates a changed object. Most kinds validate it as a new one and check immutable fields.
  default void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
  }

  /// Validates a new or changed object by the [DeclarativeValidation] that Kubernetes enforces
  /// since 1.37. Report errors in the order of the fields in the Go type.
  ///
  /// @param old the stored object; empty on creation
  default void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {}

  /// Whether [#validateDeclared] can reject an object that all other rules accept.
  default boolean hasStricterDeclaredRules() {
    return false;
  }

  /// Validates a change through a subresource, except `scale`, which is validated as an update of
  /// the object itself.
  default void validateSubresourceUpdate(
      String subresource, ValidatedField object, ObjectValue old) {
    if (subresource.equals("status")) {
      validateStatusUpdate(object, old);
    }
  }

  /// Validates a change through the subresource `status`.
  default void validateStatusUpdate(ValidatedField object, ObjectValue old) {}
}

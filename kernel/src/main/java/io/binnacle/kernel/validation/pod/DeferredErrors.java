package io.binnacle.kernel.validation.pod;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.validation.ValidatedField;
import java.util.ArrayList;
import java.util.List;

/// Collects the errors of one field separately, to find out whether it has any before they are
/// reported. Confined to one thread.
final class DeferredErrors {
  private final List<FieldError> errors = new ArrayList<>();
  private final ValidatedField field;

  DeferredErrors(ValidatedField field) {
    this.field = field.collectingErrorsIn(errors);
  }

  /// Returns the field; errors reported on it are collected here.
  ValidatedField field() {
    return field;
  }

  boolean isEmpty() {
    return errors.isEmpty();
  }

  /// Adds the collected errors to those of another field.
  void reportOn(ValidatedField other) {
    errors.forEach(other::report);
  }
}

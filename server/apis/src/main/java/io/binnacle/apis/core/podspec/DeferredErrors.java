package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.ArrayList;
import java.util.List;

/// Collects the errors of one field separately, to find out whether it has any before they are
/// reported. Confined to one thread.
public final class DeferredErrors {
  private final List<FieldError> errors = new ArrayList<>();
  private final ValidatedField field;

  public DeferredErrors(ValidatedField field) {
    this.field = field.collectingErrorsIn(errors);
  }

  /// Returns the field; errors reported on it are collected here.
  public ValidatedField field() {
    return field;
  }

  public boolean isEmpty() {
    return errors.isEmpty();
  }

  /// Adds the collected errors to those of another field.
  public void reportOn(ValidatedField other) {
    errors.forEach(other::report);
  }
}

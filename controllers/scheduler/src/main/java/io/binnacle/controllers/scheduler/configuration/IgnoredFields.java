package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;

/// Collects notes about the fields that have no effect here, and none on the placement of Pods in
/// kube-scheduler. Confined to one thread.
record IgnoredFields(List<FieldError> notes) {

  /// Adds a note if the field is set.
  void add(ValidatedField field, String why) {
    if (field.isPresent()) {
      field.collectingErrorsIn(notes).report("ignored: " + why);
    }
  }
}

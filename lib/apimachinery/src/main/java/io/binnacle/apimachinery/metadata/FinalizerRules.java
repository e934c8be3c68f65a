package io.binnacle.apimachinery.metadata;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.List;
import java.util.Set;

/// Checks that finalizers are qualified names, as `ValidateObjectMeta` of Kubernetes' core
/// validation does, unlike apimachinery's function of the same name.
public final class FinalizerRules {
  private static final Set<String> STANDARD = Set.of("kubernetes", "orphan", "foregroundDeletion");

  private FinalizerRules() {}

  public static List<FieldError> check(ObjectValue object) {
    FieldErrorList errors = new FieldErrorList();
    int index = 0;
    for (var value : object.items("metadata", "finalizers")) {
      if (value instanceof TextValue finalizer
          && finalizer.text().indexOf('/') < 0
          && !STANDARD.contains(finalizer.text())) {
        errors.add(
            FieldError.invalid(
                "metadata.finalizers[" + index + "]",
                FieldError.quote(finalizer.text()),
                "name is neither a standard finalizer name nor is it fully qualified"));
      }
      index++;
    }
    return errors.toList();
  }
}

package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Determines what the conditions of a stored CustomResourceDefinition report about its schemas and
/// its group. Pure.
public final class CrdAssessment {
  private CrdAssessment() {}

  /// What one condition reports.
  ///
  /// @param holds whether the condition is true; otherwise it is false or unknown
  /// @param reason the condition's reason
  public record Finding(boolean holds, String reason, String message) {}

  /// Returns why the schemas are not structural; empty if they are. Only CRDs that earlier versions
  /// of Kubernetes accepted can have such schemas.
  public static Optional<Finding> nonStructural(ObjectValue crd) {
    List<FieldError> errors = new ArrayList<>();
    ValidatedField spec = ValidatedField.root(crd, errors).field("spec");
    if (spec.field("preserveUnknownFields").isTrue()) {
      spec.field("preserveUnknownFields").reportInvalid("must be false");
    }
    for (ValidatedField version : spec.field("versions").items()) {
      ValidatedField schema = version.field("schema", "openAPIV3Schema");
      if (schema.isPresent()) {
        Optional<String> unconvertible = StructuralRules.conversionError(schema);
        if (unconvertible.isPresent()) {
          return Optional.of(
              new Finding(
                  /* holds= */ false,
                  "StructuralError",
                  "failed to check validation schema for version "
                      + version.field("name").text()
                      + ": "
                      + unconvertible.get()));
        }
        StructuralRules.check(schema);
      }
    }
    if (errors.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new Finding(/* holds= */ true, "Violations", FieldError.aggregate(errors)));
  }

  /// Returns whether a group of Kubernetes itself has been approved; empty for other groups.
  public static Optional<Finding> apiApproval(ObjectValue crd) {
    return ApiApprovalRules.finding(crd);
  }
}

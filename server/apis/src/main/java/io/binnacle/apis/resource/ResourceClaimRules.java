package io.binnacle.apis.resource;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates ResourceClaims, as `ValidateResourceClaim`, `ValidateResourceClaimUpdate` and
/// `ValidateResourceClaimStatusUpdate` of Kubernetes do.
final class ResourceClaimRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    DeviceRequestRules.check(object.field("spec", "devices"));
  }

  /// Checks that the specification is unchanged. 1.34 also validates a changed one, twice.
  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField spec = object.field("spec");
    if (!spec.object().equals(old.object("spec").orElse(ObjectValue.empty()))) {
      boolean validatesSpec = !object.has(VersionChange.SINGLE_UPDATE_VALIDATION);
      if (validatesSpec) {
        validateCreate(object);
      }
      spec.reportInvalid("field is immutable", GoStruct.RESOURCE_CLAIM_SPEC.toJson(spec));
      if (validatesSpec) {
        validateCreate(object);
      }
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ResourceClaimStatusRules.check(object, object.other(old).field("status"));
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    DeviceDeclarativeValidation.checkClaim(object, old);
  }

  @Override
  public boolean hasStricterDeclaredRules() {
    return true;
  }
}

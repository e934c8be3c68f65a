package io.binnacle.apis.resource;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.TemplateMetadataRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates ResourceClaimTemplates, as `ValidateResourceClaimTemplate` of Kubernetes does.
final class ResourceClaimTemplateRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    TemplateMetadataRules.check(object.field("spec", "metadata"));
    DeviceRequestRules.check(object.field("spec", "spec", "devices"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    ValidatedField spec = object.field("spec");
    if (!spec.object().equals(old.object("spec").orElse(ObjectValue.empty()))) {
      spec.reportInvalid("field is immutable", GoStruct.RESOURCE_CLAIM_TEMPLATE_SPEC.toJson(spec));
    }
    if (!object.has(VersionChange.SINGLE_UPDATE_VALIDATION)) {
      validateCreate(object);
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    DeviceDeclarativeValidation.checkTemplate(object, old);
  }

  @Override
  public boolean hasStricterDeclaredRules() {
    return true;
  }
}

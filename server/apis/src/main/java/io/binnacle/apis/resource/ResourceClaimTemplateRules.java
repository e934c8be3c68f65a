package io.binnacle.apis.resource;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.TemplateMetadataRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
      ObjectValue.Builder shown = ObjectValue.builder(); // Go inlines the metadata.
      ObjectValue metadata = spec.field("metadata").object();
      metadata.names().forEach(name -> shown.put(name, metadata.get(name).orElseThrow()));
      Value claim = GoResourceClaim.claimSpec(spec.field("spec"));
      spec.withValue(shown.put("Spec", claim).build()).reportInvalid("field is immutable");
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

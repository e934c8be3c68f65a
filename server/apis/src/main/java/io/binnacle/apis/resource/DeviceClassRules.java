package io.binnacle.apis.resource;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates DeviceClasses, as `ValidateDeviceClass` of Kubernetes does.
final class DeviceClassRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    DeviceRequestRules.checkSelectors(object.field("spec", "selectors"));
    checkAllButSelectors(object.field("spec"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    // A stored selector can use a feature that has been disabled since.
    if ((object.has(VersionChange.DRA_STORED_SELECTORS_ALLOWED)
            || !object.isEnabled(FeatureGate.DRA_CONSUMABLE_CAPACITY))
        && object.field("spec", "selectors").value().equals(old.at("spec", "selectors"))) {
      checkAllButSelectors(object.field("spec"));
    } else {
      validateCreate(object);
    }
    if (!object.has(VersionChange.SINGLE_UPDATE_VALIDATION)) {
      validateCreate(object);
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    DeviceDeclarativeValidation.checkClass(object, old);
  }

  private static void checkAllButSelectors(ValidatedField spec) {
    LimitedListRules.checkItems(
        spec.field("config"),
        DeviceRequestRules.MAX_CONFIGURATIONS,
        DeviceRequestRules::checkConfiguration);
    ValidatedField name = spec.field("extendedResourceName");
    if (name.isPresent() && !ResourceRules.isExtended(name.text())) {
      name.reportInvalid("must be a valid extended resource name");
    }
  }
}

package io.binnacle.apis.resource;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.value.ObjectValue;

/// Validates DeviceClasses, as `ValidateDeviceClass` of Kubernetes 1.36 does.
final class DeviceClassRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    DeviceRequestRules.checkSelectors(object.field("spec", "selectors"));
    checkAllButSelectors(object.field("spec"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    if (object.features().version().isAtLeast(1, 37)
        && object.field("spec", "selectors").value().equals(old.at("spec", "selectors"))) {
      checkAllButSelectors(object.field("spec"));
    } else {
      validateCreate(object);
    }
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

package io.binnacle.apis.resource;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;

/// Validates DeviceClasses, as `ValidateDeviceClass` of Kubernetes 1.36 does.
final class DeviceClassRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    DeviceRequestRules.checkSelectors(spec.field("selectors"));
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

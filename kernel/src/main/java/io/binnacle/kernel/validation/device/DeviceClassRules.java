package io.binnacle.kernel.validation.device;

import io.binnacle.kernel.validation.KindRules;
import io.binnacle.kernel.validation.ResourceRules;
import io.binnacle.kernel.validation.ValidatedField;

/// Validates DeviceClasses, as `ValidateDeviceClass` of Kubernetes 1.36 does.
public final class DeviceClassRules implements KindRules {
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

package io.binnacle.apis.storage;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;

/// Validates VolumeAttributesClasses, as upstream's `ValidateVolumeAttributesClass` does.
final class VolumeAttributesClassRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    StorageClassRules.checkProvisioner(object.field("driverName"));
    ValidatedField parameters = object.field("parameters");
    StorageClassRules.checkParameters(parameters);
    parameters.requireNonEmpty("must contain at least one key/value pair");
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    if (!object.has(VersionChange.SINGLE_UPDATE_VALIDATION)) {
      validateCreate(object);
    }
    ValidatedField before = object.other(old);
    if (!object.field("driverName").is(before.field("driverName").text())) {
      object.field("driverName").reportForbidden("updates to driverName are forbidden.");
    }
    if (!object.field("parameters").object().equals(before.field("parameters").object())) {
      object.field("parameters").reportForbidden("updates to parameters are forbidden.");
    }
    validateCreate(object);
  }
}

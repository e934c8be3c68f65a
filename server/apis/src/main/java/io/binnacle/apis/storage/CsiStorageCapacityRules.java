package io.binnacle.apis.storage;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;

/// Validates CSIStorageCapacities, as upstream's `ValidateCSIStorageCapacity` does.
final class CsiStorageCapacityRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    SelectorRules.check(object.field("nodeTopology"));
    ValidatedField name = object.field("storageClassName");
    if (!name.has(VersionChange.CAPACITY_CLASS_REQUIRED) || name.requireNonEmpty()) {
      name.checkString(NameRules::dnsSubdomain);
    }
    object.field("capacity").ifPresent(ResourceRules::checkNotNegative);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    ValidatedField before = object.other(old);
    ValidatedField topology = object.field("nodeTopology");
    // An empty selector selects everything and so differs from an absent one.
    if (!topology.value().equals(before.field("nodeTopology").value())) {
      topology.reportInvalid("field is immutable");
    }
    object.field("storageClassName").requireUnchanged(before.field("storageClassName"));
  }
}

package io.binnacle.apis.storage;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Validates CSINodes, as `ValidateCSINode` of Kubernetes does.
final class CsiNodeRules implements KindRules {
  private static final int MAX_ID_LENGTH = 256;

  @Override
  public void validateCreate(ValidatedField object) {
    Set<String> names = new HashSet<>();
    object.field("spec", "drivers").items().forEach(driver -> checkDriver(driver, names));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    if (!object.has(VersionChange.SINGLE_CSI_NODE_VALIDATION)) {
      validateCreate(object);
    }
    ValidatedField drivers = object.field("spec", "drivers");
    Map<String, List<ValidatedField>> byName =
        drivers.items().stream()
            .collect(Collectors.groupingBy(driver -> driver.field("name").text()));
    for (ValidatedField before : object.other(old).field("spec", "drivers").items()) {
      for (ValidatedField driver : byName.getOrDefault(before.field("name").text(), List.of())) {
        ObjectValue immutable = immutablePart(driver);
        if (!immutable.equals(immutablePart(before))) {
          drivers.reportInvalid(
              "field is immutable", GoStruct.CSI_NODE_DRIVER.toJson(driver.withValue(immutable)));
        }
      }
    }
  }

  private static ObjectValue immutablePart(ValidatedField driver) {
    return driver.isEnabled(FeatureGate.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT)
        ? driver.object().without("allocatable")
        : driver.object();
  }

  private static void checkDriver(ValidatedField driver, Set<String> names) {
    ValidatedField name = driver.field("name");
    CsiDriverNameRules.check(name);
    ValidatedField id = driver.field("nodeID");
    if (id.requireNonEmpty() && id.text().length() > MAX_ID_LENGTH) {
      id.reportInvalid("must be " + MAX_ID_LENGTH + " characters or less");
    }
    driver.field("allocatable", "count").requireNotNegative();
    name.requireUnique(names);
    Set<String> keys = new HashSet<>();
    for (ValidatedField item : driver.field("topologyKeys").items()) {
      // Upstream reports errors of a key on the driver.
      ValidatedField key = item.withPath(driver.path());
      key.requireNonEmpty();
      key.requireUnique(keys);
      key.check(key::labelKeyErrors);
    }
  }
}

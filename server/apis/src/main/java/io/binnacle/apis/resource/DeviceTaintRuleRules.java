package io.binnacle.apis.resource;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.apis.validation.ConditionRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates DeviceTaintRules, as upstream's `ValidateDeviceTaintRule` does.
/// [DeviceDeclarativeValidation] validates the effect.
final class DeviceTaintRuleRules implements KindRules {

  private static final int MAX_CONDITIONS = 8;

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField selector = object.field("spec", "deviceSelector");
    selector.field("driver").ifPresent(CsiDriverNameRules::check);
    selector.field("pool").ifPresent(DeviceNameRules::checkPool);
    selector.field("device").checkIfPresent(NameRules::dnsLabel);
    DeviceRules.checkTaintLabel(object.field("spec", "taint"));
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField conditions = object.field("status", "conditions");
    ConditionRules.check(conditions);
    conditions.requireMaxSize(MAX_CONDITIONS);
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    DeviceDeclarativeValidation.checkTaintRule(object, old);
  }

  @Override
  public boolean hasStricterDeclaredRules() {
    return true;
  }
}

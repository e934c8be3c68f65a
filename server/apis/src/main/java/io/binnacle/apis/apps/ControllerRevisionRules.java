package io.binnacle.apis.apps;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;

/// Validates ControllerRevisions, as `ValidateControllerRevisionCreate` and
/// `ValidateControllerRevisionUpdate` do. Pure.
final class ControllerRevisionRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    object.field("revision").requireNotNegative();
    ValidatedField data = object.field("data");
    if (!data.isPresent()) {
      data.reportRequired("data is mandatory");
    } else if (!(data.value().orElseThrow() instanceof ObjectValue)) {
      data.reportRequired("data must be a valid JSON object");
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    object.field("revision").requireNotNegative();
    object.field("data").requireUnchanged(object.other(old).field("data"));
  }
}

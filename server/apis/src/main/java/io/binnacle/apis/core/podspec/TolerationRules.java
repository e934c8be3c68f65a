package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates tolerations, as upstream's `ValidateTolerations` and `validateOnlyAddedTolerations`
/// do.
public final class TolerationRules {
  private static final List<String> EFFECTS =
      List.of("NoSchedule", "PreferNoSchedule", "NoExecute");

  private TolerationRules() {}

  /// Validates tolerations.
  ///
  /// @param allowLtAndGt whether the operators `Lt` and `Gt` are allowed
  public static void check(ValidatedField tolerations, boolean allowLtAndGt) {
    for (ValidatedField toleration : tolerations.items()) {
      ValidatedField key = toleration.field("key");
      ValidatedField operator = toleration.field("operator");
      ValidatedField effect = toleration.field("effect");
      if (!key.isEmpty()) {
        SelectorRules.checkKey(key);
      } else if (!operator.is("Exists")) {
        operator.reportInvalidEnum(
            "operator must be Exists when `key` is empty, which means \"match all values and all"
                + " keys\"");
      }
      if (toleration.field("tolerationSeconds").isPresent() && !effect.is("NoExecute")) {
        effect.reportInvalidEnum("effect must be 'NoExecute' when `tolerationSeconds` is set");
      }
      checkOperator(operator, toleration.field("value"), allowLtAndGt);
      if (!effect.isEmpty()) {
        effect.requireOneOf(EFFECTS);
      }
    }
  }

  private static void checkOperator(
      ValidatedField operator, ValidatedField value, boolean allowLtAndGt) {
    String shown = FieldError.quote(value.text());
    switch (operator.text()) {
      case "Equal", "" -> {
        List<String> errors = value.labelValueErrors(value.text());
        if (!errors.isEmpty()) {
          operator.reportInvalid(String.join(";", errors), shown);
        }
      }
      case "Exists" -> {
        if (!value.isEmpty()) {
          operator.reportInvalid("value must be empty when `operator` is 'Exists'", shown);
        }
      }
      case "Lt", "Gt" -> {
        if (!allowLtAndGt) {
          // Upstream lists `Lt` and `Gt` too, although it refuses them here.
          operator.reportNotSupported(List.of("Equal", "Exists", "Lt", "Gt"));
        } else if (!value.text().matches("0|-?[1-9][0-9]{0,18}")) {
          value.reportInvalid("must be a valid decimal integer in canonical form", shown);
        }
      }
      default -> operator.reportNotSupported(List.of("Equal", "Exists"));
    }
  }

  /// Checks that each stored toleration is still there, possibly with other `tolerationSeconds`.
  public static void checkOnlyAdded(
      ValidatedField tolerations, ValidatedField old, boolean allowLtAndGt) {
    Set<ObjectValue> now = new HashSet<>();
    tolerations.items().forEach(item -> now.add(item.object().without("tolerationSeconds")));
    for (ValidatedField before : old.items()) {
      if (!now.contains(before.object().without("tolerationSeconds"))) {
        tolerations.reportForbidden(
            "existing toleration can not be modified except its tolerationSeconds");
        return;
      }
    }
    check(tolerations, allowLtAndGt);
  }
}

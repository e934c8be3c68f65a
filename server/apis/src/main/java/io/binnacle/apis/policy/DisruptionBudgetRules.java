package io.binnacle.apis.policy;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.ConditionRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.regex.Pattern;

/// Validates PodDisruptionBudgets, as `ValidatePodDisruptionBudget` of Kubernetes does.
public final class DisruptionBudgetRules implements KindRules {
  private static final Pattern AT_MOST_ALL = Pattern.compile("0*+(100|\\d{0,2})%");

  @Override
  public void validateCreate(ValidatedField object) {
    check(object.field("spec"), /* allowAnyLabelValue= */ false);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField before = object.other(old).field("spec", "selector");
    boolean allowAnyLabelValue = before.isPresent() && !SelectorRules.isValid(before);
    check(object.field("spec"), allowAnyLabelValue);
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ConditionRules.check(object.field("status", "conditions"));
    for (String member :
        List.of("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")) {
      object.field("status", member).requireNotNegative();
    }
  }

  private static void check(ValidatedField spec, boolean allowAnyLabelValue) {
    if (spec.field("minAvailable").isPresent() && spec.field("maxUnavailable").isPresent()) {
      spec.reportInvalid(
          "minAvailable and maxUnavailable cannot be both set",
          JsonWriter.text(GoStruct.PDB_SPEC.of(spec.object(), spec.features().version())));
    }
    checkCountOrPercentage(spec.field("minAvailable"));
    checkCountOrPercentage(spec.field("maxUnavailable"));
    SelectorRules.check(spec.field("selector"), allowAnyLabelValue);
    ValidatedField policy = spec.field("unhealthyPodEvictionPolicy");
    policy.checkEnumIfPresent(List.of("AlwaysAllow", "IfHealthyBudget"));
  }

  private static void checkCountOrPercentage(ValidatedField amount) {
    if (!amount.isPresent()) {
      return;
    }
    if (amount.integer().isPresent()) {
      amount.requireNotNegative();
      return;
    }
    List<String> errors = Formats.percent(amount.text());
    errors.forEach(error -> amount.reportInvalid(error, amount.jsonText()));
    if (errors.isEmpty() && !AT_MOST_ALL.matcher(amount.text()).matches()) {
      amount.reportInvalid("must not be greater than 100%", amount.jsonText());
    }
  }
}

package io.binnacle.apis.validation;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates the conditions of a status: `ValidateConditions` of apimachinery.
public final class ConditionRules {
  private static final int LONGEST_REASON = 1024;
  private static final int LONGEST_MESSAGE = 32 * 1024;
  private static final String REASON = "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?";
  private static final Pattern REASON_PATTERN = Pattern.compile(REASON);

  private ConditionRules() {}

  public static void check(ValidatedField conditions) {
    Set<String> types = new HashSet<>();
    for (ValidatedField condition : conditions.items()) {
      ValidatedField type = condition.field("type");
      boolean hasDeclaredRules = condition.has(VersionChange.DECLARED_CONDITION_RULES);
      (hasDeclaredRules ? type.withPath(condition.path()) : type).requireUnique(types);
      checkCondition(condition, hasDeclaredRules);
    }
  }

  /// @param emptyIsMissing whether an empty type or status is reported as required, not as invalid
  private static void checkCondition(ValidatedField condition, boolean emptyIsMissing) {
    ValidatedField type = condition.field("type");
    if (!emptyIsMissing || type.requireNonEmpty("is required")) {
      type.checkString(type::labelKeyErrors);
    }
    ValidatedField status = condition.field("status");
    if (!emptyIsMissing || status.requireNonEmpty()) {
      status.requireOneOf(List.of("False", "True", "Unknown"));
    }
    ValidatedField generation = condition.field("observedGeneration");
    generation.requireAtLeast(0, "must be greater than or equal to zero");
    condition.field("lastTransitionTime").requireNonEmpty();
    ValidatedField reason = condition.field("reason");
    if (reason.requireNonEmpty()) {
      if (!REASON_PATTERN.matcher(reason.text()).matches()) {
        reason.reportInvalid(
            "a condition reason must start with alphabetic character, optionally followed by a"
                + " string of alphanumeric characters or '_,:', and must end with an alphanumeric"
                + " character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or"
                + " 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '"
                + REASON
                + "')");
      }
      reason.requireMaxBytes(LONGEST_REASON);
    }
    condition.field("message").requireMaxBytes(LONGEST_MESSAGE);
  }
}

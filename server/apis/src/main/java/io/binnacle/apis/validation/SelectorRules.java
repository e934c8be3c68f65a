package io.binnacle.apis.validation;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.validation.ValidatedField;

/// Validates label selectors, and labels outside metadata: `ValidateLabelSelector`,
/// `ValidateLabels` and `LabelSelectorAsSelector` of apimachinery.
public final class SelectorRules {
  private SelectorRules() {}

  /// Validates a selector, if there is one.
  public static void check(ValidatedField selector) {
    check(selector, /* allowAnyLabelValue= */ false);
  }

  /// @param allowAnyLabelValue whether to accept values that are invalid as label values, since the
  ///   stored object has such values
  public static void check(ValidatedField selector, boolean allowAnyLabelValue) {
    checkLabels(selector.field("matchLabels"));
    for (ValidatedField expression : selector.field("matchExpressions").items()) {
      checkRequirement(expression, allowAnyLabelValue);
    }
  }

  private static void checkRequirement(ValidatedField expression, boolean allowAnyLabelValue) {
    if (hasSetOperator(expression)) {
      checkValueCount(expression);
    } else {
      ValidatedField operator = expression.field("operator");
      operator.reportInvalid("not a valid selector operator", operator.jsonText());
    }
    checkKeyAndValues(expression, allowAnyLabelValue);
  }

  /// Validates a requirement of a label selector in an access review. An unknown operator passes,
  /// since a newer client may send one.
  public static void checkReviewedLabelRequirement(ValidatedField requirement) {
    if (hasSetOperator(requirement)) {
      checkValueCount(requirement);
    }
    checkKeyAndValues(requirement, /* allowAnyLabelValue= */ false);
  }

  /// Like [#checkReviewedLabelRequirement], for a field selector.
  public static void checkReviewedFieldRequirement(ValidatedField requirement) {
    requirement.field("key").requireNonEmpty("must be specified");
    if (hasSetOperator(requirement)) {
      checkValueCount(requirement);
    }
  }

  /// Whether the operator is a set operator, which both label selectors and node selectors have.
  static boolean hasSetOperator(ValidatedField expression) {
    return expression.field("operator").isOneOf("In", "NotIn", "Exists", "DoesNotExist");
  }

  /// Checks that there are values if the set operator needs them, and none if it does not.
  static void checkValueCount(ValidatedField expression) {
    ValidatedField values = expression.field("values");
    if (expression.field("operator").isOneOf("In", "NotIn")) {
      values.requireNonEmpty("must be specified when `operator` is 'In' or 'NotIn'");
    } else if (values.size() > 0) {
      values.reportForbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
    }
  }

  static void checkKeyAndValues(ValidatedField expression, boolean allowAnyLabelValue) {
    checkKey(expression.field("key"));
    if (!allowAnyLabelValue) {
      checkValues(expression.field("values"));
    }
  }

  /// Validates the key of a label.
  public static void checkKey(ValidatedField key) {
    key.checkString(key::labelKeyErrors);
  }

  /// Validates strings as label values.
  public static void checkValues(ValidatedField values) {
    for (ValidatedField value : values.items()) {
      value.check(value::labelValueErrors);
    }
  }

  /// Validates a map of labels; errors are reported on the map, not on the entry.
  public static void checkLabels(ValidatedField labels) {
    for (String key : labels.keys()) {
      labels.checkText(key, labels::labelKeyErrors);
      String value = labels.entry(key).text();
      labels.checkText(value, labels::labelValueErrors);
    }
  }

  /// Whether a selector is empty and so selects everything.
  public static boolean selectsEverything(ValidatedField selector) {
    return selector.field("matchLabels").size() + selector.field("matchExpressions").size() == 0;
  }

  /// Whether a selector is valid; reports no errors.
  public static boolean isValid(ValidatedField selector) {
    return selector.passes(SelectorRules::check);
  }

  /// Whether a valid selector matches these labels; an absent one matches nothing.
  public static boolean selects(ValidatedField selector, ValidatedField labels) {
    return selector.isPresent() && LabelSelector.of(selector.object()).matches(labels.object());
  }
}

package io.binnacle.apis.validation;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;

/// Validates node selectors: `ValidateNodeSelector` of Kubernetes.
public final class NodeSelectorRules {
  private NodeSelectorRules() {}

  public static void check(ValidatedField selector) {
    check(selector, /* allowAnyLabelValue= */ false);
  }

  /// @param allowAnyLabelValue whether to accept values that are invalid as label values, since the
  ///   stored object has such values
  public static void check(ValidatedField selector, boolean allowAnyLabelValue) {
    ValidatedField terms = selector.field("nodeSelectorTerms");
    terms.requireNonEmpty("must have at least one node selector term");
    terms.items().forEach(term -> checkTerm(term, allowAnyLabelValue));
  }

  /// Validates one term.
  public static void checkTerm(ValidatedField term, boolean allowAnyLabelValue) {
    term.field("matchExpressions").items().forEach(e -> checkExpression(e, allowAnyLabelValue));
    term.field("matchFields").items().forEach(NodeSelectorRules::checkFieldRequirement);
  }

  /// Whether a stored selector has values that are invalid as label values.
  public static boolean hasInvalidLabelValues(ValidatedField selector) {
    return selector.field("nodeSelectorTerms").items().stream()
        .flatMap(term -> term.field("matchExpressions").items().stream())
        .flatMap(expression -> expression.field("values").items().stream())
        .anyMatch(value -> !NameRules.labelValue(value.text()).isEmpty());
  }

  private static void checkExpression(ValidatedField expression, boolean allowAnyLabelValue) {
    ValidatedField operator = expression.field("operator");
    ValidatedField values = expression.field("values");
    if (SelectorRules.hasSetOperator(expression)) {
      SelectorRules.checkValueCount(expression);
    } else if (!operator.isOneOf("Gt", "Lt")) {
      operator.reportInvalid("not a valid selector operator", operator.jsonText());
    } else if (values.size() != 1) {
      values.reportRequired("must be specified single value when `operator` is 'Lt' or 'Gt'");
    }
    SelectorRules.checkKeyAndValues(expression, allowAnyLabelValue);
  }

  private static void checkFieldRequirement(ValidatedField requirement) {
    ValidatedField operator = requirement.field("operator");
    List<ValidatedField> values = requirement.field("values").items();
    if (!operator.isOneOf("In", "NotIn")) {
      operator.reportInvalid("not a valid selector operator", operator.jsonText());
    } else if (values.size() != 1) {
      requirement
          .field("values")
          .reportRequired(
              "must be only one value when `operator` is 'In' or 'NotIn' for node field selector");
    }
    ValidatedField key = requirement.field("key");
    if (!key.is("metadata.name")) {
      key.reportInvalidString("not a valid field selector key");
      return;
    }
    values.forEach(value -> value.check(NameRules::dnsSubdomain));
  }
}

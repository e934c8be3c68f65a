package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;

/// Validates the `addedAffinity` of the plugin NodeAffinity. kube-scheduler only requires that it
/// can build the selectors, which is less than the API requires of a pod.
final class NodeAffinityRules {
  private static final List<String> OPERATORS =
      List.of("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt");

  private NodeAffinityRules() {}

  static void check(ValidatedField affinity) {
    affinity
        .field("requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
        .items()
        .forEach(NodeAffinityRules::checkTerm);
    for (ValidatedField preferred :
        affinity.field("preferredDuringSchedulingIgnoredDuringExecution").items()) {
      if (preferred.field("weight").integer().orElse(0) != 0) {
        checkTerm(preferred.field("preference"));
      }
    }
  }

  private static void checkTerm(ValidatedField term) {
    term.field("matchExpressions").items().forEach(NodeAffinityRules::checkExpression);
    for (ValidatedField field : term.field("matchFields").items()) {
      field.field("operator").requireOneOfStrings(List.of("In", "NotIn"));
      if (field.field("values").items().size() != 1) {
        field.field("values").reportInvalid("must have one element");
      }
    }
  }

  private static void checkExpression(ValidatedField expression) {
    ValidatedField operator = expression.field("operator");
    ValidatedField values = expression.field("values");
    List<ValidatedField> items = values.items();
    expression.field("key").check(NameRules::labelKey);
    switch (operator.text()) {
      case "In", "NotIn" -> require(!items.isEmpty(), values, "must not be empty");
      case "Exists", "DoesNotExist" -> require(items.isEmpty(), values, "must be empty");
      case "Gt", "Lt" ->
          require(
              items.size() == 1 && GoInteger.parse(items.getFirst().text()).isPresent(),
              values,
              "must have exactly one integer");
      default -> operator.requireOneOfStrings(OPERATORS);
    }
    for (ValidatedField item : items) {
      item.check(NameRules::labelValue);
    }
  }

  private static void require(boolean condition, ValidatedField values, String rule) {
    if (!condition) {
      values.reportInvalid(rule + " for this operator");
    }
  }
}

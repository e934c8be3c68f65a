package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.name.NameRules;
import java.util.List;

/// Validates the `addedAffinity` of the plugin NodeAffinity. kube-scheduler only requires that it
/// can build the selectors, which is less than the API requires of a pod.
record NodeAffinityRules(ValidationResults findings) {
  private static final List<String> OPERATORS =
      List.of("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt");

  void check(ConfigField affinity) {
    affinity
        .child("requiredDuringSchedulingIgnoredDuringExecution")
        .child("nodeSelectorTerms")
        .items()
        .forEach(this::checkTerm);
    for (ConfigField preferred :
        affinity.child("preferredDuringSchedulingIgnoredDuringExecution").items()) {
      if (preferred.child("weight").integerOr(0) != 0) {
        checkTerm(preferred.child("preference"));
      }
    }
  }

  private void checkTerm(ConfigField term) {
    term.child("matchExpressions").items().forEach(this::checkExpression);
    for (ConfigField field : term.child("matchFields").items()) {
      findings.requireOneOf(field.child("operator"), List.of("In", "NotIn"));
      if (field.child("values").items().size() != 1) {
        findings.invalid(field.child("values"), "must have one element");
      }
    }
  }

  private void checkExpression(ConfigField expression) {
    ConfigField operator = expression.child("operator");
    ConfigField values = expression.child("values");
    List<ConfigField> items = values.items();
    findings.requireLabelKey(expression.child("key"));
    switch (operator.text()) {
      case "In", "NotIn" -> require(!items.isEmpty(), values, "must not be empty");
      case "Exists", "DoesNotExist" -> require(items.isEmpty(), values, "must be empty");
      case "Gt", "Lt" ->
          require(
              items.size() == 1 && GoInteger.parse(items.getFirst().text()).isPresent(),
              values,
              "must have exactly one integer");
      default -> findings.requireOneOf(operator, OPERATORS);
    }
    for (ConfigField item : items) {
      NameRules.labelValue(item.text()).forEach(why -> findings.invalid(item, why));
    }
  }

  private void require(boolean condition, ConfigField values, String rule) {
    if (!condition) {
      findings.invalid(values, rule + " for this operator");
    }
  }
}

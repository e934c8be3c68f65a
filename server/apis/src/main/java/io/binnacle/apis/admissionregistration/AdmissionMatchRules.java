package io.binnacle.apis.admissionregistration;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.StoredExpressions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the rules and match conditions that select the requests for a webhook or policy, as
/// `validateRuleWithOperations` and `validateMatchConditions` of Kubernetes do.
final class AdmissionMatchRules {
  private static final List<String> OPERATIONS =
      List.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE");
  private static final int MAX_CONDITIONS = 64;

  private AdmissionMatchRules() {}

  static void checkRule(ValidatedField rule) {
    ValidatedField operations = rule.field("operations");
    operations.requireNonEmpty();
    forbidOthersBesideWildcard(operations, "operations");
    operations.items().forEach(operation -> operation.requireOneOf(OPERATIONS));
    rule.field("apiGroups").requireNonEmpty();
    forbidOthersBesideWildcard(rule.field("apiGroups"), "API groups");
    rule.field("apiVersions").requireNonEmpty();
    forbidOthersBesideWildcard(rule.field("apiVersions"), "API versions");
    rule.field("apiVersions").items().forEach(version -> version.requireNonEmpty());
    checkResources(rule.field("resources"));
    rule.field("scope").checkEnumIfPresent(List.of("*", "Cluster", "Namespaced"));
  }

  private static void forbidOthersBesideWildcard(ValidatedField list, String others) {
    if (list.size() > 1 && list.items().stream().anyMatch(item -> item.is("*"))) {
      list.reportInvalid("if '*' is present, must not specify other " + others);
    }
  }

  private static void checkResources(ValidatedField resources) {
    resources.requireNonEmpty();
    Set<String> withAllSubresources = new HashSet<>();
    Set<String> subresourcesOfAll = new HashSet<>();
    boolean hasDoubleWildcard = false;
    boolean hasWildcard = false;
    boolean withoutSubresource = false;
    for (ValidatedField item : resources.items()) {
      String text = item.text();
      if (!item.requireNonEmpty()) {
        continue;
      }
      hasDoubleWildcard |= text.equals("*/*");
      hasWildcard |= text.equals("*");
      String[] parts = text.split("/", 2);
      if (parts.length == 1) {
        // Like upstream, considers only the last resource without a subresource.
        withoutSubresource = !text.equals("*");
        continue;
      }
      if (withAllSubresources.contains(parts[0])) {
        item.reportInvalid("if '" + parts[0] + "/*' is present, must not specify " + text);
      }
      if (subresourcesOfAll.contains(parts[1])) {
        item.reportInvalid("if '*/" + parts[1] + "' is present, must not specify " + text);
      }
      if (parts[1].equals("*")) {
        withAllSubresources.add(parts[0]);
      }
      if (parts[0].equals("*")) {
        subresourcesOfAll.add(parts[1]);
      }
    }
    if (resources.size() > 1 && hasDoubleWildcard) {
      resources.reportInvalid("if '*/*' is present, must not specify other resources");
    }
    if (hasWildcard && withoutSubresource) {
      resources.reportInvalid(
          "if '*' is present, must not specify other resources without subresources");
    }
  }

  /// Validates match conditions.
  ///
  /// @param params whether the expressions of the conditions may refer to `params`
  static void checkConditions(ValidatedField conditions, StoredExpressions stored, boolean params) {
    if (conditions.size() == 0) {
      return;
    }
    boolean mayUseVariables = false;
    PolicyExpressions expressions =
        new PolicyExpressions(conditions.features().version(), stored, params, mayUseVariables);
    conditions.requireMaxSize(MAX_CONDITIONS);
    Set<String> names = new HashSet<>();
    for (ValidatedField condition : conditions.items()) {
      ValidatedField expression = condition.field("expression");
      if (expression.text().isBlank()) {
        expression.reportRequired();
      } else {
        expressions.compileMatchCondition(expression);
      }
      ValidatedField name = condition.field("name");
      if (name.requireNonEmpty()) {
        name.check(name::labelKeyErrors);
        name.requireUnique(names);
      }
    }
  }
}

package io.binnacle.apis.rbac;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates Roles and ClusterRoles, as `ValidateRole` and `ValidateClusterRole` of Kubernetes do.
///
/// @param namespaced whether it validates Roles, not ClusterRoles
record RoleRules(boolean namespaced) implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    check(object, /* allowAnyLabelValue= */ false);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    boolean allowAnyLabelValue =
        object.other(old).field("aggregationRule", "clusterRoleSelectors").items().stream()
            .anyMatch(selector -> !SelectorRules.isValid(selector));
    check(object, allowAnyLabelValue);
    if (!object.has(VersionChange.SINGLE_UPDATE_VALIDATION)) {
      check(object, allowAnyLabelValue);
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    object.field("rules").items().forEach(rule -> rule.field("verbs").requireNonEmpty());
  }

  private void check(ValidatedField object, boolean allowAnyLabelValue) {
    object.field("rules").items().forEach(this::checkRule);
    ValidatedField aggregation = object.field("aggregationRule");
    if (namespaced || !aggregation.isPresent()) {
      return;
    }
    ValidatedField selectors = aggregation.field("clusterRoleSelectors");
    selectors.requireNonEmpty(
        "at least one clusterRoleSelector required if aggregationRule is non-nil");
    for (ValidatedField selector : selectors.items()) {
      SelectorRules.check(selector, allowAnyLabelValue);
      if (!SelectorRules.isValid(selector)) {
        // Upstream prints the result of parsing the selector, which is null.
        selector.reportInvalid("invalid label selector.", "null");
      }
    }
  }

  private void checkRule(ValidatedField rule) {
    rule.field("verbs").requireNonEmpty("verbs must contain at least one value");
    ValidatedField paths = rule.field("nonResourceURLs");
    if (paths.size() == 0) {
      rule.field("apiGroups").requireNonEmpty("resource rules must supply at least one api group");
      rule.field("resources").requireNonEmpty("resource rules must supply at least one resource");
      return;
    }
    if (namespaced) {
      paths.reportInvalid("namespaced rules cannot apply to non-resource URLs");
    }
    if (rule.field("apiGroups").size()
            + rule.field("resources").size()
            + rule.field("resourceNames").size()
        > 0) {
      paths.reportInvalid("rules cannot apply to both regular resources and non-resource URLs");
    }
  }
}

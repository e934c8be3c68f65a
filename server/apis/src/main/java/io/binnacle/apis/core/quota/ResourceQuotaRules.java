package io.binnacle.apis.core.quota;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates ResourceQuotas, as `ValidateResourceQuota` of Kubernetes does.
final class ResourceQuotaRules implements KindRules {
  private static final Set<String> SCOPES =
      Set.of(
          "Terminating",
          "NotTerminating",
          "BestEffort",
          "NotBestEffort",
          "PriorityClass",
          "VolumeAttributesClass",
          "CrossNamespacePodAffinity");
  private static final Set<String> POD_RESOURCES =
      Set.of(
          "pods",
          "cpu",
          "memory",
          "limits.cpu",
          "limits.memory",
          "requests.cpu",
          "requests.memory");
  private static final Set<String> CLAIM_RESOURCES =
      Set.of("persistentvolumeclaims", "requests.storage");
  private static final Set<String> SCOPES_WITHOUT_VALUES =
      Set.of(
          "BestEffort",
          "NotBestEffort",
          "Terminating",
          "NotTerminating",
          "CrossNamespacePodAffinity");

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"));
    checkStatus(object);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField spec = object.field("spec");
    checkSpec(spec);
    ValidatedField scopes = spec.field("scopes");
    Set<String> before = new HashSet<>(old.texts("spec", "scopes"));
    Set<String> after = new HashSet<>();
    scopes.items().forEach(scope -> after.add(scope.text()));
    if (!after.equals(before)) {
      scopes.reportInvalid("field is immutable");
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    checkStatus(object);
  }

  private static void checkStatus(ValidatedField object) {
    checkAmounts(object.field("status", "hard"));
    checkAmounts(object.field("status", "used"));
  }

  private static void checkAmounts(ValidatedField amounts) {
    for (String key : amounts.keys()) {
      ResourceRules.checkQuotaResourceName(amounts.entry(key), key);
      ResourceRules.checkAmount(amounts.entry(key), key);
    }
  }

  private static void checkSpec(ValidatedField spec) {
    ValidatedField hard = spec.field("hard");
    checkAmounts(hard);
    List<String> limitedResources =
        hard.keys().stream().sorted().filter(ResourceRules::isQuotaResource).toList();
    checkScopes(spec.field("scopes"), limitedResources);
    ValidatedField selector = spec.field("scopeSelector");
    if (selector.isPresent()) {
      checkSelector(spec, selector, limitedResources);
    }
  }

  private static void checkScopes(ValidatedField scopes, List<String> limitedResources) {
    Set<String> seen = new HashSet<>();
    for (ValidatedField scope : scopes.items()) {
      if (!SCOPES.contains(scope.text())) {
        scopes.reportInvalid("unsupported scope");
      }
      limitedResources.stream()
          .filter(resource -> !scopeApplies(scope.text(), resource))
          .forEach(_ -> scopes.reportInvalid("unsupported scope applied to resource"));
      seen.add(scope.text());
    }
    reportConflicts(scopes, scopes, seen);
  }

  /// Reports conflicting scopes. As the invalid value upstream always prints the list `scopes`,
  /// even if the conflict is in `scopeSelector`.
  private static void reportConflicts(
      ValidatedField field, ValidatedField scopes, Set<String> seen) {
    for (String scope : List.of("BestEffort", "Terminating")) {
      if (seen.contains(scope) && seen.contains("Not" + scope)) {
        field.reportInvalid("conflicting scopes", scopes.goText());
      }
    }
  }

  private static boolean scopeApplies(String scope, String resource) {
    return switch (scope) {
      case "Terminating",
          "NotTerminating",
          "NotBestEffort",
          "PriorityClass",
          "CrossNamespacePodAffinity" ->
          POD_RESOURCES.contains(resource);
      case "BestEffort" -> resource.equals("pods");
      case "VolumeAttributesClass" -> CLAIM_RESOURCES.contains(resource);
      default -> true;
    };
  }

  private static void checkSelector(
      ValidatedField spec, ValidatedField selector, List<String> limitedResources) {
    ValidatedField expressions = selector.field("matchExpressions");
    Set<String> seen = new HashSet<>();
    for (ValidatedField expression : expressions.items()) {
      ValidatedField scope =
          expression.field("scopeName").withPath(expressions.path() + ".scopeName");
      if (!SCOPES.contains(scope.text())) {
        scope.reportInvalid("unsupported scope", scope.jsonText());
      }
      limitedResources.stream()
          .filter(resource -> !scopeApplies(scope.text(), resource))
          .forEach(
              _ ->
                  expressions.reportInvalid(
                      "unsupported scope applied to resource",
                      GoStruct.SCOPE_SELECTOR.toJson(selector)));
      checkValues(
          scope.text(),
          expression.field("operator").withPath(expressions.path() + ".operator"),
          expression.field("values").withPath(expressions.path() + ".values"));
      seen.add(scope.text());
    }
    reportConflicts(expressions, spec.field("scopes"), seen);
  }

  private static void checkValues(String scope, ValidatedField operator, ValidatedField values) {
    String shown = operator.jsonText();
    if (SCOPES_WITHOUT_VALUES.contains(scope) && !operator.is("Exists")) {
      operator.reportInvalid(
          "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating,"
              + " ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort,"
              + " ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
          shown);
    }
    switch (operator.text()) {
      case "In", "NotIn" ->
          values.requireNonEmpty(
              "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector");
      case "Exists", "DoesNotExist" -> {
        if (values.size() > 0) {
          values.reportInvalid(
              "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector");
        }
      }
      default -> operator.reportInvalid("not a valid selector operator", shown);
    }
  }
}

package io.binnacle.apis.admissionregistration;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.apis.validation.StoredExpressions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates webhook configurations, as `ValidateMutatingWebhookConfiguration` and
/// `ValidateValidatingWebhookConfiguration` of Kubernetes do.
final class WebhookRules implements KindRules {

  @Override
  public void validateCreate(ValidatedField object) {
    check(object, ObjectValue.empty());
    StaticNames.checkNew(object);
  }

  /// Rules that the stored configuration already violates are not enforced.
  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    check(object, old);
  }

  private static void check(ValidatedField object, ObjectValue old) {
    List<ValidatedField> before = object.other(old).field("webhooks").items();
    boolean allowAnyEffect =
        !before.stream().allMatch(h -> h.field("sideEffects").isOneOf("None", "NoneOnDryRun"));
    boolean allowUnsupportedVersions =
        before.stream()
            .map(hook -> hook.field("admissionReviewVersions"))
            .anyMatch(
                versions ->
                    versions.size() > 0 && !ReviewVersionRules.hasSupportedVersion(versions));
    boolean allowDuplicateNames =
        before.stream().map(h -> h.field("name").text()).distinct().count() < before.size();
    boolean allowAnyLabelValue =
        before.stream()
            .anyMatch(
                h ->
                    !SelectorRules.isValid(h.field("namespaceSelector"))
                        || !SelectorRules.isValid(h.field("objectSelector")));
    boolean conditionsChanged =
        !conditions(before).equals(conditions(object.field("webhooks").items()));
    Set<String> names = new HashSet<>();
    StoredExpressions stored = new StoredExpressions(old);
    for (ValidatedField hook : object.field("webhooks").items()) {
      checkWebhook(hook, allowAnyEffect, allowAnyLabelValue);
      if (conditionsChanged) {
        AdmissionMatchRules.checkConditions(
            hook.field("matchConditions"), stored, /* params= */ false);
      }
      ReviewVersionRules.check(
          hook.field("admissionReviewVersions"),
          "must specify one of " + ReviewVersionRules.supportedVersions(),
          allowUnsupportedVersions);
      ValidatedField name = hook.field("name");
      if (!allowDuplicateNames && !name.isEmpty() && !names.add(name.text())) {
        name.reportDuplicate();
      }
    }
  }

  private static List<Optional<Value>> conditions(List<ValidatedField> hooks) {
    return hooks.stream().map(hook -> hook.field("matchConditions").value()).toList();
  }

  private static void checkWebhook(
      ValidatedField hook, boolean allowAnyEffect, boolean allowAnyLabelValue) {
    checkName(hook.field("name"));
    hook.field("rules").items().forEach(AdmissionMatchRules::checkRule);
    hook.field("failurePolicy").checkEnumIfPresent(List.of("Fail", "Ignore"));
    hook.field("matchPolicy").checkEnumIfPresent(List.of("Equivalent", "Exact"));
    List<String> effects =
        allowAnyEffect
            ? List.of("None", "NoneOnDryRun", "Some", "Unknown")
            : List.of("None", "NoneOnDryRun");
    ValidatedField effect = hook.field("sideEffects");
    if (effect.isPresent()) {
      effect.requireOneOf(effects);
    } else {
      effect.reportRequired("must specify one of " + String.join(", ", effects));
    }
    long timeout = hook.field("timeoutSeconds").integer().orElse(1);
    if (timeout < 1 || timeout > 30) {
      hook.field("timeoutSeconds")
          .reportInvalid("the timeout value must be between 1 and 30 seconds");
    }
    SelectorRules.check(hook.field("namespaceSelector"), allowAnyLabelValue);
    SelectorRules.check(hook.field("objectSelector"), allowAnyLabelValue);
    hook.field("reinvocationPolicy").checkEnumIfPresent(List.of("IfNeeded", "Never"));
    WebhookClientRules.check(hook.field("clientConfig"));
  }

  private static void checkName(ValidatedField name) {
    if (!name.requireNonEmpty()) {
      return;
    }
    List<String> errors = NameRules.dnsSubdomain(name.text());
    if (!errors.isEmpty()) {
      name.reportInvalid(String.join(",", errors));
    } else if (name.text().split("\\.", -1).length < 3) {
      name.reportInvalid("should be a domain with at least three segments separated by dots");
    }
  }
}

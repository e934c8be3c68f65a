package io.binnacle.apis.admissionregistration;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Validates bindings of admission policies, as `ValidateValidatingAdmissionPolicyBinding` and
/// `ValidateMutatingAdmissionPolicyBinding` of Kubernetes do.
///
/// @param mutating whether the rules are for MutatingAdmissionPolicyBindings, not for
///   ValidatingAdmissionPolicyBindings
record PolicyBindingRules(boolean mutating) implements KindRules {
  static final PolicyBindingRules VALIDATING = new PolicyBindingRules(/* mutating= */ false);
  static final PolicyBindingRules MUTATING = new PolicyBindingRules(/* mutating= */ true);

  private static final String MUTUALLY_EXCLUSIVE = "name and selector are mutually exclusive";

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"));
    StaticNames.checkNew(object);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    checkSpec(object.field("spec"));
  }

  private void checkSpec(ValidatedField spec) {
    spec.field("policyName").checkRequired(NameRules::dnsSubdomain);
    spec.field("paramRef").ifPresent(PolicyBindingRules::checkParamRef);
    if (spec.field("matchResources").isPresent()) {
      AdmissionPolicyRules.checkMatchResources(spec.field("matchResources"));
      if (mutating) {
        AdmissionPolicyRules.checkMutatingOperations(spec.field("matchResources"));
      }
    }
    if (!mutating) {
      checkActions(spec.field("validationActions"));
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (!mutating) {
      object.field("spec", "policyName").requireNonEmpty();
      object.field("spec", "validationActions").requireNonEmpty();
    }
  }

  private static void checkParamRef(ValidatedField parameter) {
    ValidatedField name = parameter.field("name");
    ValidatedField selector = parameter.field("selector");
    if (!name.isEmpty()) {
      name.check(NameRules::pathSegment);
      if (selector.isPresent()) {
        name.reportForbidden(MUTUALLY_EXCLUSIVE);
      }
    }
    if (selector.isPresent()) {
      SelectorRules.check(selector);
      if (!name.isEmpty()) {
        selector.reportForbidden(MUTUALLY_EXCLUSIVE);
      }
    }
    if (name.isEmpty() && !selector.isPresent()) {
      parameter.reportRequired("one of name or selector must be specified");
    }
    parameter.field("parameterNotFoundAction").checkRequiredEnum(List.of("Deny", "Allow"));
  }

  private static void checkActions(ValidatedField actions) {
    Set<String> seen = new TreeSet<>();
    for (ValidatedField action : actions.items()) {
      action.requireOneOf(List.of("Audit", "Deny", "Warn"));
      if (!seen.add(action.text())) {
        action.report(FieldError.duplicate(action.path(), action.jsonText()));
      }
    }
    if (seen.containsAll(List.of("Deny", "Warn"))) {
      actions.reportInvalid(
          "must not contain both Deny and Warn (repeating the same validation failure information"
              + " in the API response and headers serves no purpose)");
    }
    actions.requireNonEmpty("at least one validation action is required");
  }
}

package io.binnacle.apis.batch;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.SelectorRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Validates the pod failure policy of a Job, as `validatePodFailurePolicy` does.
final class FailurePolicyRules {
  private static final int MAX_RULES = 20;
  private static final int MAX_CODES = 255;
  private static final List<String> ACTIONS = List.of("Count", "FailIndex", "FailJob", "Ignore");

  private FailurePolicyRules() {}

  static void check(ValidatedField policy, ValidatedField spec) {
    ValidatedField rules = policy.field("rules");
    rules.requireMaxSize(MAX_RULES);
    Set<String> containers = new HashSet<>();
    for (String list : List.of("containers", "initContainers")) {
      spec.field("template", "spec", list)
          .items()
          .forEach(container -> containers.add(container.field("name").text()));
    }
    boolean perIndex = spec.field("backoffLimitPerIndex").isPresent();
    for (ValidatedField rule : rules.items()) {
      checkRule(rule, perIndex, containers);
    }
  }

  private static void checkRule(ValidatedField rule, boolean perIndex, Set<String> containers) {
    ValidatedField action = rule.field("action");
    if (action.is("FailIndex")) {
      if (!perIndex) {
        action.reportInvalid("requires the backoffLimitPerIndex to be set");
      }
    } else {
      requireOneOf(action, ACTIONS);
    }
    ValidatedField codes = rule.field("onExitCodes");
    ValidatedField conditions = rule.field("onPodConditions");
    if (codes.isPresent()) {
      checkExitCodes(codes, containers);
    }
    if (conditions.size() > 0) {
      checkConditions(conditions);
    }
    if (codes.isPresent() && conditions.size() > 0) {
      JobSpecRules.reportInvalidWithoutValue(
          rule, "specifying both OnExitCodes and OnPodConditions is not supported");
    }
    if (!codes.isPresent() && conditions.size() == 0) {
      JobSpecRules.reportInvalidWithoutValue(
          rule, "specifying one of OnExitCodes and OnPodConditions is required");
    }
  }

  private static void requireOneOf(ValidatedField field, List<String> supported) {
    String quoted = supported.stream().map(FieldError::quote).collect(Collectors.joining(" "));
    if (field.requireNonEmpty("valid values: [" + quoted + "]")) {
      field.requireOneOf(supported);
    }
  }

  private static void checkConditions(ValidatedField conditions) {
    conditions.requireMaxSize(MAX_RULES);
    for (ValidatedField pattern : conditions.items()) {
      SelectorRules.checkKey(pattern.field("type"));
      requireOneOf(pattern.field("status"), List.of("False", "True", "Unknown"));
    }
  }

  private static void checkExitCodes(ValidatedField codes, Set<String> containers) {
    ValidatedField operator = codes.field("operator");
    requireOneOf(operator, List.of("In", "NotIn"));
    ValidatedField container = codes.field("containerName");
    if (container.isPresent() && !containers.contains(container.text())) {
      container.reportInvalid(
          "must be one of the container or initContainer names in the pod template");
    }
    ValidatedField values = codes.field("values");
    if (values.size() == 0) {
      values.reportInvalid("at least one value is required");
    } else if (values.size() > MAX_CODES) {
      values.reportTooMany(MAX_CODES);
    }
    boolean ordered = true;
    long last = Long.MIN_VALUE;
    Set<Long> seen = new HashSet<>();
    for (ValidatedField value : values.items()) {
      long code = value.integer().orElse(0);
      if (operator.is("In") && code == 0) {
        value.reportInvalid("must not be 0 for the In operator");
      }
      if (!seen.add(code)) {
        value.reportDuplicate();
      }
      ordered &= last <= code;
      last = code;
    }
    if (!ordered) {
      values.reportInvalid("must be ordered");
    }
  }
}

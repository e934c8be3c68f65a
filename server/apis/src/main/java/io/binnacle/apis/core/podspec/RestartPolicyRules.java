package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates restart policies of containers, as upstream's `validateContainerRestartPolicy`,
/// `validateInitContainerRestartPolicy` and `validateResizePolicy` do.
final class RestartPolicyRules {
  private static final int MAX_RULES = 20;
  private static final int MAX_EXIT_CODES = 255;

  private RestartPolicyRules() {}

  static void check(ValidatedField container) {
    ValidatedField policy = container.field("restartPolicy");
    ValidatedField rules = container.field("restartPolicyRules");
    if (policy.isPresent()) {
      policy.requireOneOf(List.of("Always", "Never", "OnFailure"));
    } else if (rules.size() > 0) {
      policy.reportRequired("must specify restartPolicy when restart rules are used");
    }
    rules.requireMaxSize(MAX_RULES);
    rules.items().forEach(RestartPolicyRules::checkRule);
  }

  private static void checkRule(ValidatedField rule) {
    rule.field("action").requireOneOf(List.of("Restart", "RestartAllContainers"));
    ValidatedField codes = rule.field("exitCodes");
    if (!codes.isPresent()) {
      codes.reportRequired("must be specified");
      return;
    }
    codes.field("operator").requireOneOf(List.of("In", "NotIn"));
    codes.field("values").requireMaxSize(MAX_EXIT_CODES);
  }

  static void checkInit(ValidatedField container) {
    ValidatedField policy = container.field("restartPolicy");
    if (policy.isPresent()) {
      check(container);
    } else if (container.field("restartPolicyRules").size() > 0) {
      policy.reportRequired("must specify restartPolicy when restart rules are used");
    }
  }

  /// Validates resize policies.
  static void checkResizePolicies(ValidatedField policies, String podRestartPolicy) {
    Set<String> resources = new HashSet<>();
    for (ValidatedField policy : policies.items()) {
      String resource = policy.field("resourceName").text();
      if (!resources.add(resource)) {
        policy.report(FieldError.duplicate(policy.path(), FieldError.quote(resource)));
      }
      requireOneOf(
          policy.field("resourceName").withPath(policies.path()), List.of("cpu", "memory"));
      ValidatedField restart = policy.field("restartPolicy").withPath(policies.path());
      requireOneOf(restart, List.of("NotRequired", "RestartContainer"));
      if (podRestartPolicy.equals("Never") && !restart.is("NotRequired")) {
        restart.reportInvalidString("must be 'NotRequired' when pod `restartPolicy` is 'Never'");
      }
    }
  }

  private static void requireOneOf(ValidatedField field, List<String> supported) {
    field.checkRequiredEnum(supported);
  }
}

package io.binnacle.apis.batch;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.core.podspec.PodTemplateRules;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Validates the specification of a Job or of a CronJob's template, as `validateJobSpec` does.
final class JobSpecRules {
  private static final int MAX_WHEN_INDEXED = 100_000;
  private static final int MANY_COMPLETIONS = 100_000;
  private static final int MAX_WITH_MANY_COMPLETIONS = 10_000;
  private static final int LONGEST_MANAGER = 63;
  private static final String INDEXED = "Indexed";

  private JobSpecRules() {}

  /// @param oldTemplate the stored pod template; empty for a new object
  static void check(ValidatedField spec, Optional<ObjectValue> oldTemplate) {
    for (String name :
        List.of(
            "parallelism",
            "completions",
            "activeDeadlineSeconds",
            "backoffLimit",
            "ttlSecondsAfterFinished",
            "backoffLimitPerIndex",
            "maxFailedIndexes")) {
      spec.field(name).requireNotNegative();
    }
    ValidatedField perIndex = spec.field("backoffLimitPerIndex");
    if (spec.field("maxFailedIndexes").isPresent() && !perIndex.isPresent()) {
      perIndex.reportRequired("when maxFailedIndexes is specified");
    }
    ValidatedField manager = spec.field("managedBy");
    if (manager.isPresent()) {
      Formats.checkDomainPrefixedPath(manager);
      manager.requireMaxLength(LONGEST_MANAGER);
    }
    checkCompletion(spec);
    ValidatedField failure = spec.field("podFailurePolicy");
    if (failure.isPresent()) {
      FailurePolicyRules.check(failure, spec);
    }
    ValidatedField success = spec.field("successPolicy");
    if (success.isPresent()) {
      if (spec.field("completionMode").is(INDEXED)) {
        SuccessPolicyRules.check(success, spec.field("completions").integer().orElse(0));
      } else {
        success.reportInvalid(
            "requires indexed completion mode", GoStruct.SUCCESS_POLICY.toJson(success));
      }
    }
    ValidatedField replacement = spec.field("podReplacementPolicy");
    replacement.checkEnumIfPresent(
        failure.isPresent() ? List.of("Failed") : List.of("Failed", "TerminatingOrFailed"));
    ValidatedField template = spec.field("template");
    if (oldTemplate.isPresent()) {
      PodTemplateRules.check(template, spec.other(oldTemplate.get()));
    } else {
      PodTemplateRules.check(template);
    }
    checkRestartPolicy(template.field("spec", "restartPolicy"), failure.isPresent());
  }

  private static void checkRestartPolicy(ValidatedField policy, boolean failurePolicy) {
    if (policy.is("Always") || policy.isEmpty()) {
      policy.reportRequired("valid values: \"OnFailure\", \"Never\"");
    } else if (!policy.isOneOf("OnFailure", "Never")) {
      policy.reportNotSupported(List.of("OnFailure", "Never"));
    } else if (failurePolicy && !policy.is("Never")) {
      policy.reportInvalid("only \"Never\" is supported when podFailurePolicy is specified");
    }
  }

  private static void checkCompletion(ValidatedField spec) {
    ValidatedField mode = spec.field("completionMode");
    mode.checkEnumIfPresent(List.of("NonIndexed", INDEXED));
    if (mode.is(INDEXED)) {
      checkIndexed(spec);
    } else if (!mode.isPresent() || mode.is("NonIndexed")) {
      for (String name : List.of("backoffLimitPerIndex", "maxFailedIndexes")) {
        if (spec.field(name).isPresent()) {
          spec.field(name).reportInvalid("requires indexed completion mode");
        }
      }
    }
  }

  private static void checkIndexed(ValidatedField spec) {
    ValidatedField completions = spec.field("completions");
    ValidatedField parallelism = spec.field("parallelism");
    ValidatedField failed = spec.field("maxFailedIndexes");
    completions.requirePresent("when completion mode is Indexed");
    checkAtMost(parallelism, MAX_WHEN_INDEXED, " when completion mode is Indexed");
    if (completions.isPresent()
        && failed.isPresent()
        && failed.integer().orElse(0) > completions.integer().orElse(0)) {
      failed.reportInvalid("must be less than or equal to completions");
    }
    checkAtMost(failed, MAX_WHEN_INDEXED, "");
    if (completions.integer().orElse(0) > MANY_COMPLETIONS
        && spec.field("backoffLimitPerIndex").isPresent()) {
      failed.requirePresent("must be specified when completions is above " + MANY_COMPLETIONS);
      String when =
          " when completions are above "
              + MANY_COMPLETIONS
              + " and used with backoff limit per index";
      checkAtMost(parallelism, MAX_WITH_MANY_COMPLETIONS, when);
      checkAtMost(failed, MAX_WITH_MANY_COMPLETIONS, when);
    }
  }

  private static void checkAtMost(ValidatedField number, long most, String when) {
    if (number.integer().orElse(0) > most) {
      number.reportInvalid("must be less than or equal to " + most + when);
    }
  }

  /// Reports an error on a field without printing its value.
  static void reportInvalidWithoutValue(ValidatedField field, String detail) {
    field.report(new FieldError(FieldError.Type.INVALID, field.path(), "Invalid value: " + detail));
  }

  /// Applies the declared rules to the specification at a path.
  static void checkDeclared(ValidatedField object, Optional<ObjectValue> old, String... path) {
    ValidatedField spec = object.field(path);
    if (spec.field("maxFailedIndexes").isPresent()
        && DeclarativeValidation.isNewOrChanged(object, old, path)) {
      spec.field("backoffLimitPerIndex").requirePresent("must be set when maxFailedIndexes is set");
    }
  }
}

package io.binnacle.apis.batch;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.DelegationAnnotationRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Validates Jobs, as `ValidateJob` and `ValidateJobUpdate` do.
final class JobRules implements KindRules {
  private static final String PARENT_GROUP = "scheduling.k8s.io/parent-compositepodgroup";
  private static final String PREFIX = "batch.kubernetes.io/";
  private static final String[] GENERATED_LABELS = {
    "controller-uid", "job-name", PREFIX + "controller-uid", PREFIX + "job-name"
  };

  @Override
  public void validateCreate(ValidatedField job) {
    checkJob(job, Optional.empty(), /* requirePrefixedLabels= */ true);
    DelegationAnnotationRules.checkPair(job);
  }

  private static void checkJob(
      ValidatedField job, Optional<ObjectValue> old, boolean requirePrefixedLabels) {
    checkGeneratedSelector(job, requirePrefixedLabels);
    checkSpec(job, old);
    checkHostnames(job);
  }

  /// Checks that the pods of an indexed Job can have its name and their index as their hostnames.
  private static void checkHostnames(ValidatedField job) {
    ValidatedField completions = job.field("spec", "completions");
    if (job.field("spec", "completionMode").is("Indexed") && completions.integer().orElse(0) > 0) {
      ValidatedField name = job.field("metadata", "name");
      String last = name.text() + "-" + (completions.integer().orElse(0) - 1);
      if (!NameRules.dnsLabel(last).isEmpty()) {
        name.reportInvalid("will not able to create pod with invalid DNS label: " + last);
      }
    }
  }

  /// Checks that labels and selector are those that the server generated, unless `manualSelector`
  /// is set.
  ///
  /// @param requirePrefixedLabels whether the labels with the prefix `batch.kubernetes.io/` are
  ///   required too; Jobs of old versions of Kubernetes lack them
  private static void checkGeneratedSelector(ValidatedField job, boolean requirePrefixedLabels) {
    ValidatedField selector = job.field("spec", "selector");
    if (job.field("spec", "manualSelector").isTrue() || !selector.isPresent()) {
      return;
    }
    TextValue uid = Value.of(job.field("metadata", "uid").text());
    TextValue name = Value.of(job.field("metadata", "name").text());
    job.field("metadata", "uid").requireNonEmpty();
    ValidatedField labels = job.field("spec", "template", "metadata", "labels");
    ObjectValue.Builder expected = ObjectValue.builder();
    for (String key : GENERATED_LABELS) {
      if (key.startsWith(PREFIX) && !requirePrefixedLabels) {
        continue;
      }
      TextValue value = key.endsWith("uid") ? uid : name;
      expected.put(key, value);
      ValidatedField label = labels.entry(key);
      if (!label.isPresent()) {
        label.reportRequired("must be '" + value.text() + "'");
      } else if (!label.is(value.text())) {
        label.reportInvalid("must be '" + value.text() + "'", labels.goText());
      }
    }
    ValidatedField all = job.other(expected.build());
    if (SelectorRules.isValid(selector) && !SelectorRules.selects(selector, all)) {
      selector.reportInvalid("`selector` not auto-generated");
    }
  }

  private static void checkSpec(ValidatedField job, Optional<ObjectValue> old) {
    ValidatedField spec = job.field("spec");
    JobSpecRules.check(spec, old.flatMap(o -> o.object("spec", "template")));
    ValidatedField selector = spec.field("selector");
    if (selector.requirePresent()) {
      SelectorRules.check(selector);
    }
    ValidatedField labels = spec.field("template", "metadata", "labels");
    if (SelectorRules.isValid(selector) && !SelectorRules.selects(selector, labels)) {
      labels.reportInvalid("`selector` does not match template `labels`");
    }
  }

  @Override
  public void validateUpdate(ValidatedField job, ObjectValue old) {
    ValidatedField oldJob = job.other(old);
    if (job.has(VersionChange.SINGLE_JOB_VALIDATION)) {
      checkChange(job, oldJob);
      checkHostnames(job);
      DelegationAnnotationRules.checkUnchanged(job, old, PARENT_GROUP);
      return;
    }
    boolean requirePrefixedLabels =
        oldJob.field("spec", "template", "metadata", "labels").keys().stream()
            .anyMatch(label -> label.startsWith(PREFIX));
    // Upstream validates the changed Job as a new one and then the change, which repeats errors.
    checkJob(job, Optional.of(old), requirePrefixedLabels);
    checkChange(job, oldJob);
  }

  private static void checkChange(ValidatedField job, ValidatedField oldJob) {
    checkSpec(job, Optional.of(oldJob.object()));
    ValidatedField spec = job.field("spec");
    ValidatedField oldSpec = oldJob.field("spec");
    checkCompletions(spec, oldSpec);
    spec.field("selector").requireUnchanged(oldSpec.field("selector"));
    checkTemplate(spec, oldSpec, oldJob);
    spec.field("completionMode").requireUnchangedEnum(oldSpec.field("completionMode"));
    GoStruct.POD_FAILURE_POLICY.requireUnchanged(
        spec.field("podFailurePolicy"), oldSpec.field("podFailurePolicy"));
    spec.field("backoffLimitPerIndex").requireUnchanged(oldSpec.field("backoffLimitPerIndex"));
    spec.field("managedBy").requireUnchangedEnum(oldSpec.field("managedBy"));
    GoStruct.SUCCESS_POLICY.requireUnchanged(
        spec.field("successPolicy"), oldSpec.field("successPolicy"));
  }

  private static void checkCompletions(ValidatedField spec, ValidatedField oldSpec) {
    ValidatedField completions = spec.field("completions");
    if (!spec.field("completionMode").is("Indexed")) {
      completions.requireUnchanged(oldSpec.field("completions"));
    } else if (completions.isPresent()
        && !completions.value().equals(oldSpec.field("completions").value())
        && completions.integer().orElse(0) != spec.field("parallelism").integer().orElse(0)) {
      completions.reportInvalid("can only be modified in tandem with spec.parallelism");
    }
  }

  /// Checks that the pod template is unchanged, except for the scheduling directives and resources
  /// that may change while the Job is suspended.
  private static void checkTemplate(
      ValidatedField spec, ValidatedField oldSpec, ValidatedField oldJob) {
    KubernetesVersion version = spec.features().version();
    ObjectValue newTemplate = spec.field("template").object();
    ObjectValue oldTemplate = oldSpec.field("template").object();
    if (allowsNewSchedulingDirectives(oldJob)) {
      oldTemplate = SuspendedJobTemplate.withSchedulingOf(oldTemplate, newTemplate);
    }
    if (spec.isEnabled(FeatureGate.MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS)
        && isSuspendedWithoutPods(oldJob)) {
      ObjectValue pod = newTemplate.object("spec").orElse(ObjectValue.empty());
      ObjectValue oldPod =
          SuspendedJobTemplate.withResourcesOf(
              oldTemplate.object("spec").orElse(ObjectValue.empty()), pod);
      if (!GoStruct.POD_SPEC.of(pod, version).equals(GoStruct.POD_SPEC.of(oldPod, version))) {
        reportImmutable(spec.field("template", "spec"), GoStruct.POD_SPEC);
      }
    } else if (!GoStruct.POD_TEMPLATE_SPEC
        .of(newTemplate, version)
        .equals(GoStruct.POD_TEMPLATE_SPEC.of(oldTemplate, version))) {
      reportImmutable(spec.field("template"), GoStruct.POD_TEMPLATE_SPEC);
    }
  }

  private static boolean allowsNewSchedulingDirectives(ValidatedField job) {
    return job.isEnabled(FeatureGate.MUTABLE_SCHEDULING_DIRECTIVES_FOR_SUSPENDED_JOBS)
        ? isSuspendedWithoutPods(job)
        : job.field("spec", "suspend").isTrue() && !job.field("status", "startTime").isPresent();
  }

  /// Whether a Job is suspended, and has either never started or stopped all of its pods.
  private static boolean isSuspendedWithoutPods(ValidatedField job) {
    ValidatedField status = job.field("status");
    return job.field("spec", "suspend").isTrue()
        && ((job.has(VersionChange.UNSTARTED_JOBS_MUTABLE)
                && !status.field("startTime").isPresent())
            || JobStatusRules.isConditionTrue(status, "Suspended"))
        && status.field("active").integer().orElse(0) == 0;
  }

  private static void reportImmutable(ValidatedField field, GoStruct type) {
    field.reportInvalid("field is immutable", type.toJson(field));
  }

  @Override
  public void validateStatusUpdate(ValidatedField job, ObjectValue old) {
    JobStatusRules.check(job, job.other(old));
    DelegationAnnotationRules.checkUnchanged(job, old, PARENT_GROUP);
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      JobSpecRules.checkDeclared(object, old, "spec");
    }
  }
}

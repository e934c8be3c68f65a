package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Validates pod templates within other objects, as upstream's `ValidatePodTemplateSpec` does, and
/// objects of kind PodTemplate.
public final class PodTemplateRules implements KindRules {

  /// Validates a new template.
  public static void check(ValidatedField template) {
    check(template, PodValidationOptions.forNewTemplate());
  }

  /// Validates a changed template.
  public static void check(ValidatedField template, ValidatedField old) {
    check(template, PodValidationOptions.forTemplateUpdate(old));
  }

  public static void check(ValidatedField template, PodValidationOptions options) {
    // Upstream's path lacks `metadata` here.
    ValidatedField labels =
        template.field("metadata", "labels").withPath(template.path() + ".labels");
    ValidatedField annotations =
        template.field("metadata", "annotations").withPath(template.path() + ".annotations");
    ValidatedField spec = template.field("spec");
    SelectorRules.checkLabels(labels);
    AnnotationRules.checkKeysAndSize(annotations);
    AnnotationRules.checkValues(annotations, spec, options.allowInvalidDeletionCost());
    PodSpecRules.checkInTemplate(spec, options);
    AnnotationRules.checkFieldsAgree(annotations, spec);
    spec.field("ephemeralContainers")
        .forbidIfNotEmpty("ephemeral containers not allowed in pod template");
  }

  @Override
  public void validateCreate(ValidatedField object) {
    check(object.field("template"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    check(object.field("template"), object.other(old).field("template"));
  }

  /// Checks that a template has the restart policy `Always` and no `activeDeadlineSeconds`.
  ///
  /// @param kind the kind of the object that contains the template
  public static void requireAlwaysRestart(ValidatedField template, String kind) {
    ValidatedField policy = template.field("spec", "restartPolicy");
    if (!policy.is("Always")) {
      policy.requireOneOf(List.of("Always"));
    }
    ValidatedField deadline = template.field("spec", "activeDeadlineSeconds");
    if (deadline.isPresent()) {
      deadline.reportForbidden("activeDeadlineSeconds in " + kind + " is not Supported");
    }
  }
}

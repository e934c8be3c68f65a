package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.AnnotationRules;
import io.binnacle.apis.core.podspec.ContainerRules;
import io.binnacle.apis.core.podspec.PodSpecRules;
import io.binnacle.apis.core.podspec.PodValidationOptions;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Validates pods and updates of their subresources, as upstream's `ValidatePodCreate` and
/// `ValidatePodUpdate` do.
final class PodRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField pod) {
    PodValidationOptions options = PodValidationOptions.forNewPod();
    ValidatedField spec = pod.field("spec");
    checkMetadataAndSpec(pod, options);
    spec.field("ephemeralContainers").forbidIfNotEmpty("cannot be set on create");
    if (!spec.field("nodeName").isEmpty() && spec.field("schedulingGates").size() > 0) {
      spec.field("nodeName")
          .reportForbidden("cannot be set until all schedulingGates have been cleared");
    }
    AnnotationRules.checkFieldsAgree(pod.field("metadata", "annotations"), spec);
  }

  /// Validates the annotations and the specification of a pod, as upstream's
  /// `validatePodMetadataAndSpec` does.
  static void checkMetadataAndSpec(ValidatedField pod, PodValidationOptions options) {
    ValidatedField spec = pod.field("spec");
    ValidatedField metadata = pod.field("metadata");
    AnnotationRules.checkValues(
        metadata.field("annotations"), spec, options.allowInvalidDeletionCost());
    if (PodSpecRules.isKnownValid(pod)) {
      return;
    }
    PodSpecRules.check(
        spec, metadata.field("name").text(), AnnotationRules.isMirrorPod(metadata), options);
    if (spec.field("serviceAccountName").isEmpty()) {
      for (ValidatedField volume : spec.field("volumes").items()) {
        for (ValidatedField source : volume.field("projected", "sources").items()) {
          source
              .field("serviceAccountToken")
              .forbidIfPresent("must not be specified when serviceAccountName is not set");
        }
      }
    }
    for (String list : List.of("containers", "initContainers")) {
      spec.field(list).items().forEach(ContainerRules::checkImage);
    }
  }

  @Override
  public void validateUpdate(ValidatedField pod, ObjectValue old) {
    ValidatedField before = pod.other(old);
    if (PodSpecRules.isKnownValid(pod)) {
      AnnotationRules.checkValues(
          pod.field("metadata", "annotations"), pod.field("spec"), hasInvalidDeletionCost(before));
      checkAnnotationUpdate(pod, before);
      return;
    }
    PodValidationOptions options = PodValidationOptions.forPodUpdate(before);
    checkMetadataAndSpec(pod, options);
    checkAnnotationUpdate(pod, before);
    PodUpdateRules.check(pod.field("spec"), before.field("spec"), options);
  }

  private static void checkAnnotationUpdate(ValidatedField pod, ValidatedField before) {
    AnnotationRules.checkUpdate(
        pod.field("metadata", "annotations"),
        before.field("metadata", "annotations"),
        pod.field("spec"),
        hasInvalidDeletionCost(before));
  }

  private static boolean hasInvalidDeletionCost(ValidatedField pod) {
    return !AnnotationRules.hasValidDeletionCost(pod.field("metadata"));
  }

  @Override
  public void validateSubresourceUpdate(String subresource, ValidatedField pod, ObjectValue old) {
    ValidatedField before = pod.other(old);
    switch (subresource) {
      case "ephemeralcontainers" -> {
        if (AnnotationRules.isMirrorPod(before.field("metadata"))) {
          pod.reportForbidden("static pods do not support ephemeral containers");
          return;
        }
        checkMetadataAndSpec(pod, PodValidationOptions.forPodUpdate(before));
        checkAnnotationUpdate(pod, before);
        PodUpdateRules.checkEphemeralContainers(pod.field("spec"), before.field("spec"));
        if (pod.has(VersionChange.CONTAINER_STATUS_RESERVES_NAME)) {
          PodUpdateRules.checkAddedNames(pod.field("spec"), before);
        }
      }
      case "resize" -> PodResizeRules.check(pod, before, PodValidationOptions.forPodUpdate(before));
      case "status" -> {
        checkAnnotationUpdate(pod, before);
        PodStatusRules.check(pod, before);
      }
      default -> {}
    }
  }
}

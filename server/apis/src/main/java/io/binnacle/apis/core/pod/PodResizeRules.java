package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.AnnotationRules;
import io.binnacle.apis.core.podspec.PodValidationOptions;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// Validates the resize of a pod, which may only change CPU and memory, as upstream's
/// `ValidatePodResize` does.
final class PodResizeRules {
  private static final List<String> CONTAINER_LISTS = List.of("containers", "initContainers");

  private PodResizeRules() {}

  static void check(ValidatedField pod, ValidatedField old, PodValidationOptions options) {
    if (!pod.has(VersionChange.POD_LEVEL_RESIZE) && hasFixedPodLevelResources(pod, old)) {
      pod.reportForbidden("pods with pod-level resources cannot be resized");
      return;
    }
    if (AnnotationRules.isMirrorPod(old.field("metadata"))) {
      pod.reportForbidden("static pods cannot be resized");
      return;
    }
    if (old.field("spec", "os", "name").is("windows")) {
      pod.reportForbidden("windows pods cannot be resized");
      return;
    }
    List<FieldError> errors = new ArrayList<>();
    ValidatedField checked = pod.collectingErrorsIn(errors);
    ValidatedField spec = checked.field("spec");
    ValidatedField oldSpec = old.field("spec");
    PodRules.checkMetadataAndSpec(checked, options);
    if (checkChanges(checked, old, spec, oldSpec)
        && (errors.isEmpty() || !pod.has(VersionChange.RESIZE_REMOVALS_FIRST))) {
      checkOnlyCpuAndMemoryChanged(spec, oldSpec);
      VolumeResizeRules.checkOnlySizesChanged(spec.field("volumes"), oldSpec.field("volumes"));
    }
    if (errors.isEmpty() && !withoutResizable(spec).equals(withoutResizable(oldSpec))) {
      spec.reportForbidden("only cpu and memory resources are mutable");
    }
    errors.forEach(pod::report);
  }

  /// Returns whether the containers can be compared with the stored ones.
  private static boolean checkChanges(
      ValidatedField pod, ValidatedField old, ValidatedField spec, ValidatedField oldSpec) {
    String qosClass = QualityOfService.of(pod.object(), pod.features());
    String oldQosClass = old.field("status", "qosClass").text();
    if (!qosClass.equals(
        oldQosClass.isEmpty() ? QualityOfService.of(old.object(), pod.features()) : oldQosClass)) {
      spec.reportInvalid(
          "Pod QOS Class may not change as a result of resizing",
          FieldError.quote(pod.field("status", "qosClass").text()));
    }
    if (!pod.has(VersionChange.RESIZE_IGNORES_STATUS) && !supportsResize(old)) {
      spec.reportForbidden("Pod running on node without support for resize");
    }
    if (hasFixedPodLevelResources(pod, old)) {
      pod.reportForbidden(
          "resize of pods with pod-level resources is forbidden when"
              + " InPlacePodLevelResourcesVerticalScalingEnabled feature gate is disabled");
      return false;
    }
    checkPodLevelResources(spec, oldSpec);
    if (!checkSameContainers(spec, oldSpec)) {
      return false;
    }
    boolean isReordered = pod.has(VersionChange.RESIZE_REMOVALS_FIRST);
    for (String list : isReordered ? CONTAINER_LISTS : CONTAINER_LISTS.reversed()) {
      for (int i = 0; i < oldSpec.field(list).size(); i++) {
        if (list.equals("initContainers") && !isResizable(oldSpec.field(list).items().get(i))) {
          continue;
        }
        checkNoneRemoved(
            spec.field(list).items().get(i).field("resources"),
            oldSpec.field(list).items().get(i).field("resources"),
            "resource requests cannot be removed",
            "resource limits cannot be removed");
        if (isReordered && list.equals("initContainers")) {
          checkNoRestart(
              spec.field(list).items().get(i), oldSpec.field(list).items().get(i), "resources");
        }
      }
    }
    VolumeResizeRules.checkSizes(spec.field("volumes"), oldSpec.field("volumes"));
    return true;
  }

  private static boolean hasFixedPodLevelResources(ValidatedField pod, ValidatedField old) {
    return !pod.isEnabled(FeatureGate.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING)
        && (hasAmounts(pod.field("spec", "resources"))
            || hasAmounts(old.field("spec", "resources")));
  }

  private static boolean hasAmounts(ValidatedField resources) {
    return resources.field("requests").size() + resources.field("limits").size() > 0;
  }

  private static boolean isResizable(ValidatedField initContainer) {
    return initContainer.field("restartPolicy").is("Always")
        || initContainer.isEnabled(FeatureGate.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS);
  }

  private static boolean supportsResize(ValidatedField pod) {
    for (ValidatedField status : pod.field("status", "containerStatuses").items()) {
      if (status.field("state", "running").isPresent()) {
        return status.field("resources").isPresent();
      }
    }
    return true;
  }

  private static void checkPodLevelResources(ValidatedField spec, ValidatedField oldSpec) {
    ValidatedField now = spec.field("resources");
    ValidatedField old = oldSpec.field("resources");
    if (old.isPresent() && !now.isPresent()) {
      if (hasAmounts(old)) {
        now.reportForbidden("pod-level resources cannot be removed");
      }
      return;
    }
    checkNoneRemoved(
        now,
        old,
        "pod-level resource requests cannot be removed",
        "pod-level resource limits cannot be removed");
    if (!withoutCpuAndMemory(now.object()).equals(withoutCpuAndMemory(old.object()))) {
      spec.reportForbidden("only cpu and memory resources are mutable at pod-level");
    }
  }

  private static void checkNoneRemoved(
      ValidatedField now, ValidatedField old, String requestsMessage, String limitsMessage) {
    if (!old.field("requests").keys().stream().allMatch(now.field("requests").object()::has)) {
      now.field("requests").reportForbidden(requestsMessage);
    }
    if (!old.field("limits").keys().stream().allMatch(now.field("limits").object()::has)) {
      now.field("limits").reportForbidden(limitsMessage);
    }
  }

  private static boolean checkSameContainers(ValidatedField spec, ValidatedField oldSpec) {
    boolean same = true;
    for (String list : CONTAINER_LISTS) {
      List<ValidatedField> now = spec.field(list).items();
      List<ValidatedField> old = oldSpec.field(list).items();
      if (now.size() != old.size()) {
        spec.field(list).reportForbidden(list + " may not be added or removed on resize");
        same = false;
        continue;
      }
      for (int i = 0; i < old.size(); i++) {
        if (!now.get(i).field("name").is(old.get(i).field("name").text())) {
          now.get(i)
              .field("name")
              .reportForbidden(list + " may not be renamed or reordered on resize");
          same = false;
        }
      }
    }
    return same;
  }

  private static void checkOnlyCpuAndMemoryChanged(ValidatedField spec, ValidatedField oldSpec) {
    List<ValidatedField> containers = spec.field("containers").items();
    for (int i = 0; i < containers.size(); i++) {
      if (!equalExceptCpuAndMemory(containers.get(i), oldSpec.field("containers").items().get(i))) {
        spec.reportForbidden("only cpu and memory resources are mutable");
      }
    }
    List<ValidatedField> inits = spec.field("initContainers").items();
    for (int i = 0; i < inits.size(); i++) {
      checkInitContainer(spec, inits.get(i), oldSpec.field("initContainers").items().get(i));
    }
  }

  private static void checkInitContainer(
      ValidatedField spec, ValidatedField now, ValidatedField old) {
    boolean isChanged = !now.object().equals(old.object());
    if (!isResizable(now)) {
      if (isChanged) {
        spec.reportForbidden("resources for non-sidecar init containers are immutable");
      }
      return;
    }
    if (!equalExceptCpuAndMemory(now, old)) {
      if (spec.has(VersionChange.INIT_RESIZE_ERROR_PATH)) {
        now.reportForbidden(
            "only cpu and memory resources for init or sidecar containers are mutable");
      } else {
        spec.reportForbidden("only cpu and memory resources for sidecar containers are mutable");
      }
    }
    if (!spec.has(VersionChange.RESIZE_REMOVALS_FIRST)) {
      checkNoRestart(now, old);
    }
  }

  /// @param compared the part of an init container whose change counts
  private static void checkNoRestart(ValidatedField now, ValidatedField old, String... compared) {
    boolean isChanged = !now.field(compared).value().equals(old.field(compared).value());
    if (isChanged && !now.field("restartPolicy").is("Always")) {
      for (ValidatedField policy : now.field("resizePolicy").items()) {
        if (policy.field("restartPolicy").is("RestartContainer")) {
          now.reportForbidden(
              "non-sidecar init containers with a resize policy of RestartContainer cannot be"
                  + " resized");
        }
      }
    }
  }

  /// Returns whether two containers differ only in their CPU and memory.
  private static boolean equalExceptCpuAndMemory(ValidatedField now, ValidatedField old) {
    ObjectValue resources = now.field("resources").object();
    if (!now.has(VersionChange.RESIZE_CHECKS_ADDED_RESOURCES)) {
      for (String kind : List.of("requests", "limits")) {
        resources = old.field("resources", kind).isEmpty() ? resources.without(kind) : resources;
      }
    }
    return withoutCpuAndMemory(
                now.has(VersionChange.RESIZE_WITH_CLAIMS) ? resources : resources.without("claims"))
            .equals(withoutCpuAndMemory(old.field("resources").object()))
        && now.object().without("resources").equals(old.object().without("resources"));
  }

  private static ObjectValue withoutCpuAndMemory(ObjectValue resources) {
    ObjectValue kept = resources;
    for (String kind : List.of("requests", "limits")) {
      ObjectValue amounts =
          resources.object(kind).orElse(ObjectValue.empty()).without("cpu").without("memory");
      kept = amounts.isEmpty() ? kept.without(kind) : kept.with(kind, amounts);
    }
    return kept;
  }

  /// Returns the parts of the specification that a resize may not change at all.
  private static ObjectValue withoutResizable(ValidatedField spec) {
    ObjectValue kept = spec.object().without("resources").without("volumes");
    for (String list : CONTAINER_LISTS) {
      kept = kept.without(list);
    }
    return kept;
  }
}

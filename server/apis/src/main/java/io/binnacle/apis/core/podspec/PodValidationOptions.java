package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.NodeSelectorRules;
import io.binnacle.apis.validation.PathRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.apis.validation.SelectorRules;
import java.util.List;

/// Selects the invalid values that are accepted because the stored object already has them, like
/// upstream's `GetValidationOptionsFromPodSpecAndMeta`. Pure.
///
/// @param isPod whether the specification is that of a pod, not of a pod template
/// @param allowInvalidSelectorValues whether the label selectors of pod affinity may contain
///   invalid label values
/// @param allowInvalidNodeValues whether required node affinity may contain invalid label values
/// @param allowInvalidSpreadSelectors whether topology spread constraints may have invalid label
///   selectors
/// @param allowPartialHugePages whether quantities of huge pages need not be multiples of the page
///   size
/// @param allowInvalidTokenPaths whether projected service account tokens may have invalid paths
/// @param allowHostSysctls whether the pod may set sysctls of namespaces that it shares with the
///   host
/// @param allowLtAndGtTolerations whether tolerations may have the operators `Lt` and `Gt`
/// @param allowAnySelinuxPolicy whether `seLinuxChangePolicy` may be `MountOption`, not only
///   `Recursive`
/// @param allowBlockDevices whether a pod with its own user namespace may use block devices
/// @param allowHostNetwork whether a pod with its own user namespace may use the host network
/// @param allowInvalidDeletionCost whether the annotation `pod-deletion-cost` may be invalid
/// @param allowRestartOnResize whether init containers other than sidecars may have the resize
///   policy `RestartContainer`
/// @param allowEmptyImageReference whether image volumes may lack a reference
/// @param allowSysAdminWithoutEscalation whether containers may add `CAP_SYS_ADMIN` although
///   `allowPrivilegeEscalation` is false
/// @param allowRestartAllContainers whether sidecars may have restart rules, and rules may restart
///   all containers, even if the feature gate is disabled
/// @param allowLargeInitLimits whether the limits of init containers may exceed those of the pod
public record PodValidationOptions(
    boolean isPod,
    boolean allowInvalidSelectorValues,
    boolean allowInvalidNodeValues,
    boolean allowInvalidSpreadSelectors,
    boolean allowPartialHugePages,
    boolean allowInvalidTokenPaths,
    boolean allowHostSysctls,
    boolean allowLtAndGtTolerations,
    boolean allowAnySelinuxPolicy,
    boolean allowBlockDevices,
    boolean allowHostNetwork,
    boolean allowInvalidDeletionCost,
    boolean allowRestartOnResize,
    boolean allowEmptyImageReference,
    boolean allowSysAdminWithoutEscalation,
    boolean allowRestartAllContainers,
    boolean allowLargeInitLimits) {

  /// Returns the options for a new pod.
  public static PodValidationOptions forNewPod() {
    return acceptingNothingInvalid(/* isPod= */ true);
  }

  /// Returns the options for a new pod template.
  public static PodValidationOptions forNewTemplate() {
    return acceptingNothingInvalid(/* isPod= */ false);
  }

  /// Returns the options for a changed pod.
  public static PodValidationOptions forPodUpdate(ValidatedField old) {
    return acceptingInvalidValuesOf(old, /* isPod= */ true);
  }

  /// Returns the options for a changed pod template.
  public static PodValidationOptions forTemplateUpdate(ValidatedField old) {
    return acceptingInvalidValuesOf(old, /* isPod= */ false);
  }

  private static PodValidationOptions acceptingNothingInvalid(boolean isPod) {
    return new PodValidationOptions(
        isPod,
        /* allowInvalidSelectorValues= */ false,
        /* allowInvalidNodeValues= */ false,
        /* allowInvalidSpreadSelectors= */ false,
        /* allowPartialHugePages= */ false,
        /* allowInvalidTokenPaths= */ false,
        /* allowHostSysctls= */ false,
        /* allowLtAndGtTolerations= */ false,
        /* allowAnySelinuxPolicy= */ false,
        /* allowBlockDevices= */ false,
        /* allowHostNetwork= */ false,
        /* allowInvalidDeletionCost= */ false,
        /* allowRestartOnResize= */ false,
        /* allowEmptyImageReference= */ false,
        /* allowSysAdminWithoutEscalation= */ false,
        /* allowRestartAllContainers= */ false,
        /* allowLargeInitLimits= */ false);
  }

  private static PodValidationOptions acceptingInvalidValuesOf(ValidatedField old, boolean isPod) {
    ValidatedField spec = old.field("spec");
    ValidatedField affinity = spec.field("affinity");
    boolean userNamespace =
        spec.field("hostUsers").isPresent() && !spec.field("hostUsers").isTrue();
    return new PodValidationOptions(
        isPod,
        AffinityRules.podTerms(affinity).stream()
            .anyMatch(PodValidationOptions::hasInvalidSelectorValues),
        NodeSelectorRules.hasInvalidLabelValues(
            affinity.field("nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution")),
        spec.field("topologySpreadConstraints").items().stream()
            .map(constraint -> constraint.field("labelSelector"))
            .anyMatch(selector -> !selector.passes(SelectorRules::check)),
        Containers.all(spec).stream().anyMatch(PodValidationOptions::hasPartialHugePages),
        spec.field("volumes").items().stream()
            .flatMap(volume -> volume.field("projected", "sources").items().stream())
            .map(source -> source.field("serviceAccountToken", "path"))
            .anyMatch(path -> !path.passes(PathRules::checkNotReserved)),
        spec.field("securityContext", "sysctls").items().stream()
            .anyMatch(sysctl -> SysctlRules.isSharedWithHost(spec, sysctl.field("name").text())),
        spec.field("tolerations").items().stream()
            .anyMatch(toleration -> toleration.field("operator").isOneOf("Lt", "Gt")),
        spec.field("securityContext", "seLinuxChangePolicy").isPresent(),
        userNamespace
            && Containers.all(spec).stream().anyMatch(c -> c.field("volumeDevices").size() > 0),
        userNamespace && spec.field("hostNetwork").isTrue(),
        !AnnotationRules.hasValidDeletionCost(old.field("metadata")),
        spec.field("initContainers").items().stream()
            .filter(container -> !container.field("restartPolicy").is("Always"))
            .flatMap(container -> container.field("resizePolicy").items().stream())
            .anyMatch(policy -> policy.field("restartPolicy").is("RestartContainer")),
        spec.field("volumes").items().stream()
            .map(volume -> volume.field("image"))
            .anyMatch(image -> image.isPresent() && image.field("reference").isEmpty()),
        old.has(VersionChange.STORED_SYS_ADMIN_ALLOWED)
            && Containers.all(spec).stream()
                .anyMatch(PodValidationOptions::hasSysAdminWithoutEscalation),
        RestartPolicyRules.needsRestartAllGate(spec),
        !spec.passes(ResourceRequirementRules::checkInitLimits));
  }

  private static boolean hasInvalidSelectorValues(ValidatedField term) {
    return List.of("labelSelector", "namespaceSelector").stream()
        .flatMap(name -> term.field(name, "matchExpressions").items().stream())
        .anyMatch(PodValidationOptions::hasInvalidValues);
  }

  private static boolean hasInvalidValues(ValidatedField expression) {
    return expression.field("values").items().stream()
        .anyMatch(value -> !NameRules.labelValue(value.text()).isEmpty());
  }

  private static boolean hasPartialHugePages(ValidatedField container) {
    for (String kind : List.of("requests", "limits")) {
      ValidatedField amounts = container.field("resources", kind);
      for (String name : amounts.keys()) {
        if (ResourceRules.isHugePages(name)
            && !ResourceRules.isMultipleOfPageSize(name, amounts.entry(name))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean hasSysAdminWithoutEscalation(ValidatedField container) {
    ValidatedField context = container.field("securityContext");
    return !context.field("allowPrivilegeEscalation").isTrue()
        && context.field("capabilities", "add").texts().contains("CAP_SYS_ADMIN");
  }
}

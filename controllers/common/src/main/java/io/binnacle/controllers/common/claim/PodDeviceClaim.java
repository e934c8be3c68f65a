package io.binnacle.controllers.common.claim;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodResourceClaim;
import io.binnacle.views.core.v1.PodResourceClaimStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An entry of a pod's `spec.resourceClaims`, together with its entry in the pod's status.
///
/// @param name the name of the entry
/// @param template the template from which the ResourceClaim is created; empty if a user creates it
/// @param claim the name of the ResourceClaim; empty if there is none yet
/// @param isUnneeded whether the status says that no ResourceClaim is needed for the entry
public record PodDeviceClaim(
    String name, Optional<String> template, Optional<String> claim, boolean isUnneeded) {

  public static List<PodDeviceClaim> of(Pod pod) {
    if (pod.spec().resourceClaims().isEmpty()) {
      return List.of();
    }
    Map<String, PodResourceClaimStatus> statuses =
        HashTables.firstBy(pod.status().resourceClaimStatuses(), PodResourceClaimStatus::name);
    return pod.spec().resourceClaims().stream().map(entry -> parse(entry, statuses)).toList();
  }

  private static PodDeviceClaim parse(
      PodResourceClaim entry, Map<String, PodResourceClaimStatus> statuses) {
    String name = entry.name();
    Optional<String> template = entry.resourceClaimTemplateName();
    if (template.isEmpty()) {
      return new PodDeviceClaim(name, template, entry.resourceClaimName(), /* isUnneeded= */ false);
    }
    Optional<PodResourceClaimStatus> status = Optional.ofNullable(statuses.get(name));
    Optional<String> claim = status.flatMap(PodResourceClaimStatus::resourceClaimName);
    return new PodDeviceClaim(name, template, claim, status.isPresent() && claim.isEmpty());
  }

  /// Returns the keys of the ResourceClaims of a pod, including the one that the scheduler has
  /// created for extended resources.
  public static List<ObjectKey> keysOf(Pod pod) {
    List<String> names = new ArrayList<>();
    of(pod).forEach(entry -> entry.claim().ifPresent(names::add));
    pod.status()
        .extendedResourceClaimStatus()
        .toOptional()
        .ifPresent(extended -> names.add(extended.resourceClaimName()));
    return names.isEmpty()
        ? List.of()
        : names.stream().map(name -> new ObjectKey(pod.namespace(), name)).toList();
  }

  /// Whether no container of a pod runs or ever will.
  public static boolean isDone(Pod pod) {
    return Pods.hasEnded(pod) || (pod.isBeingDeleted() && pod.spec().nodeName().isEmpty());
  }
}

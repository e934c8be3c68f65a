package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An entry of a pod's `spec.resourceClaims`, together with its entry in the pod's status.
///
/// @param name the name of the entry
/// @param template the template from which the ResourceClaim is created; empty if a user creates it
/// @param claim the name of the ResourceClaim; empty if there is none yet
/// @param isUnneeded whether the status says that no ResourceClaim is needed for the entry
public record PodResourceClaim(
    String name, Optional<String> template, Optional<String> claim, boolean isUnneeded) {

  public static List<PodResourceClaim> of(ObjectValue pod) {
    return pod.objects("spec", "resourceClaims").stream().map(entry -> parse(pod, entry)).toList();
  }

  private static PodResourceClaim parse(ObjectValue pod, ObjectValue entry) {
    String name = entry.text("name").orElse("");
    Optional<String> template = entry.text("resourceClaimTemplateName");
    if (template.isEmpty()) {
      return new PodResourceClaim(
          name, template, entry.text("resourceClaimName"), /* isUnneeded= */ false);
    }
    Optional<ObjectValue> status =
        pod.objects("status", "resourceClaimStatuses").stream()
            .filter(created -> created.hasTextAt(name, "name"))
            .findFirst();
    Optional<String> claim = status.flatMap(created -> created.text("resourceClaimName"));
    return new PodResourceClaim(name, template, claim, status.isPresent() && claim.isEmpty());
  }

  /// Returns the keys of the ResourceClaims of a pod, including the one that the scheduler has
  /// created for extended resources.
  public static List<ObjectKey> keysOf(ObjectValue pod) {
    List<String> names = new ArrayList<>();
    of(pod).forEach(entry -> entry.claim().ifPresent(names::add));
    pod.text("status", "extendedResourceClaimStatus", "resourceClaimName").ifPresent(names::add);
    return names.stream().map(name -> new ObjectKey(ObjectMeta.namespace(pod), name)).toList();
  }

  /// Whether no container of a pod runs or ever will.
  public static boolean isDone(ObjectValue pod) {
    return Pods.hasEnded(pod) || (ObjectMeta.isBeingDeleted(pod) && Pods.node(pod).isEmpty());
  }
}

package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A PersistentVolumeClaim that a pod uses.
///
/// @param isEphemeral whether the claim is created for an ephemeral volume of the pod
record PvcReference(ObjectKey key, boolean isEphemeral) {

  static List<PvcReference> of(PodInfo pod) {
    List<PvcReference> references = new ArrayList<>();
    for (Volume volume : pod.object().spec().volumes()) {
      PodClaims.claimName(pod.object(), volume)
          .map(name -> new ObjectKey(pod.namespace(), name))
          .ifPresent(key -> references.add(new PvcReference(key, volume.ephemeral().isPresent())));
    }
    return references;
  }

  static boolean isUsedBy(PodInfo pod, ObjectKey claim) {
    return of(pod).stream().anyMatch(reference -> reference.key().equals(claim));
  }

  /// Returns why the pod cannot use its claim.
  ///
  /// @param claim empty if it does not exist
  Optional<String> rejectionReason(Optional<PersistentVolumeClaim> claim, PodInfo pod) {
    String quoted = "\"" + key.name() + "\"";
    if (claim.isEmpty()) {
      return Optional.of(
          isEphemeral
              ? "waiting for ephemeral volume controller to create the persistentvolumeclaim "
                  + quoted
              : "persistentvolumeclaim " + quoted + " not found");
    }
    if (claim.get().status().phase().equals("Lost")) {
      return Optional.of(
          "persistentvolumeclaim %s bound to non-existent persistentvolume \"%s\""
              .formatted(quoted, claim.get().spec().volumeName()));
    }
    if (claim.get().isBeingDeleted()) {
      return Optional.of("persistentvolumeclaim " + quoted + " is being deleted");
    }
    return isEphemeral && !claim.get().isControlledBy(pod.object())
        ? Optional.of(
            "PVC %s was not created for pod %s (pod is not owner)".formatted(key, pod.key()))
        : Optional.empty();
  }
}

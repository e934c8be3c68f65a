package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A PersistentVolumeClaim that a pod uses.
///
/// @param isEphemeral whether the claim is created for an ephemeral volume of the pod
record PvcReference(ObjectKey key, boolean isEphemeral) {

  static List<PvcReference> of(PodInfo pod) {
    List<PvcReference> references = new ArrayList<>();
    for (ObjectValue volume : pod.object().objects("spec", "volumes")) {
      PodClaims.claimName(pod.object(), volume)
          .map(name -> new ObjectKey(pod.namespace(), name))
          .ifPresent(key -> references.add(new PvcReference(key, volume.has("ephemeral"))));
    }
    return references;
  }

  static boolean isUsedBy(PodInfo pod, ObjectKey claim) {
    return of(pod).stream().anyMatch(reference -> reference.key().equals(claim));
  }

  /// Returns why the pod cannot use its claim.
  ///
  /// @param claim empty if it does not exist
  Optional<String> rejectionReason(Optional<ObjectValue> claim, PodInfo pod) {
    String quoted = "\"" + key.name() + "\"";
    if (claim.isEmpty()) {
      return Optional.of(
          isEphemeral
              ? "waiting for ephemeral volume controller to create the persistentvolumeclaim "
                  + quoted
              : "persistentvolumeclaim " + quoted + " not found");
    }
    if (claim.get().hasTextAt("Lost", "status", "phase")) {
      return Optional.of(
          "persistentvolumeclaim %s bound to non-existent persistentvolume \"%s\""
              .formatted(quoted, claim.get().text("spec", "volumeName").orElse("")));
    }
    if (ObjectMeta.isBeingDeleted(claim.get())) {
      return Optional.of("persistentvolumeclaim " + quoted + " is being deleted");
    }
    return isEphemeral && !PodClaims.wasCreatedFor(pod.object(), claim.get())
        ? Optional.of(
            "PVC %s was not created for pod %s (pod is not owner)".formatted(key, pod.key()))
        : Optional.empty();
  }
}

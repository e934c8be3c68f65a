package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The PersistentVolumeClaims that the volumes of pods use.
public final class PodClaims {
  private static final Function<ObjectValue, List<String>> CLAIMS = PodClaims::claimTexts;

  private PodClaims() {}

  /// Returns the index of pods by the claims that they use; its values are the texts of the claims'
  /// keys.
  ///
  /// @param pods the informer of pods
  public static Informer.Index index(Informer pods) {
    return pods.index(CLAIMS);
  }

  private static List<String> claimTexts(ObjectValue pod) {
    return of(pod).stream().map(ObjectKey::toString).toList();
  }

  /// Returns the claims of a pod's volumes, also those that are created for its ephemeral volumes.
  public static List<ObjectKey> of(ObjectValue pod) {
    List<ObjectKey> claims = new ArrayList<>();
    for (ObjectValue volume : pod.objects("spec", "volumes")) {
      claimName(pod, volume)
          .ifPresent(name -> claims.add(new ObjectKey(ObjectMeta.namespace(pod), name)));
    }
    return claims;
  }

  /// Returns the name of the claim that a volume of a pod uses; empty for other kinds of volumes.
  public static Optional<String> claimName(ObjectValue pod, ObjectValue volume) {
    return volume.has("ephemeral")
        ? Optional.of(ephemeralClaimName(pod, volume))
        : volume.text("persistentVolumeClaim", "claimName");
  }

  /// Returns the name of the claim that is created for an ephemeral volume of a pod.
  public static String ephemeralClaimName(ObjectValue pod, ObjectValue volume) {
    return ObjectMeta.name(pod) + "-" + volume.text("name").orElse("");
  }

  /// Whether a claim was created for this pod. A user may have created another claim with the same
  /// name.
  public static boolean wasCreatedFor(ObjectValue pod, ObjectValue claim) {
    return OwnerReference.controllerOf(claim)
        .filter(owner -> owner.uid().equals(ObjectMeta.uid(pod)))
        .isPresent();
  }
}

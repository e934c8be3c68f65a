package io.binnacle.controllers.common.claim;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.core.v1.PersistentVolume;
import java.util.Optional;

/// Reads the binding of a PersistentVolume to its PersistentVolumeClaim.
public final class VolumeBindings {
  private VolumeBindings() {}

  /// Returns the key of the claim that a volume is bound to or reserved for.
  public static Optional<ObjectKey> claimOf(PersistentVolume volume) {
    ObjectReference claim = volume.spec().claimRef();
    return claim.toOptional().map(_ -> new ObjectKey(claim.namespace(), claim.name()));
  }
}

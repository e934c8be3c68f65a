package io.binnacle.controllers.common.claim;

import io.binnacle.views.core.v1.PersistentVolume;
import java.util.Optional;

/// Volumes for pods on simulated nodes: objects like any other volume, but no storage.
public final class SimulatedVolumes {
  /// The provisioner of their StorageClasses.
  public static final String PROVISIONER = "binnacle.io/simulated";

  /// The annotation that names the provisioner of a volume.
  public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

  private SimulatedVolumes() {}

  public static boolean isSimulated(PersistentVolume volume) {
    return volume.annotation(PROVISIONED_BY).equals(Optional.of(PROVISIONER));
  }
}

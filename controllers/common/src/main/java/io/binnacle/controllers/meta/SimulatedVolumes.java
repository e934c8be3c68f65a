package io.binnacle.controllers.meta;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Volumes for pods on simulated nodes: objects like any other volume, but no storage.
public final class SimulatedVolumes {
  /// The provisioner of their StorageClasses.
  public static final String PROVISIONER = "binnacle.io/simulated";

  /// The annotation that names the provisioner of a volume.
  public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

  private SimulatedVolumes() {}

  public static boolean isSimulated(ObjectValue volume) {
    return ObjectMeta.annotation(volume, PROVISIONED_BY).equals(Optional.of(PROVISIONER));
  }
}

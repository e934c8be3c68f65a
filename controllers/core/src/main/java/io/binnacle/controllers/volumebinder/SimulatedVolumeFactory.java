package io.binnacle.controllers.volumebinder;

import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.PersistentVolumeSpec;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.List;
import java.util.Map;

/// Creates PersistentVolumes without storage, for pods on hollow nodes.
final class SimulatedVolumeFactory {

  /// No machine can have a directory here, so a real kubelet fails to mount the volume even if it
  /// ignores the node affinity.
  private static final String IMPOSSIBLE_DIRECTORY = "/dev/null/simulated/";

  private SimulatedVolumeFactory() {}

  /// Returns a volume that is bound to a claim from the beginning.
  ///
  /// @param driver the provisioner that is simulated. A CSI driver's volumes count for its limit on
  ///   a node
  /// @param topology what a hollow node needs to use the volume
  static PersistentVolume of(
      PersistentVolumeClaim claim,
      StorageClass storageClass,
      String driver,
      List<NodeSelectorRequirement> topology) {
    String name = "pvc-" + claim.uid();
    PersistentVolumeSpec spec =
        new PersistentVolumeSpec()
            .withCapacity(Map.of("storage", VolumeFields.requestedSize(claim)))
            .withNodeAffinity(SimulatedVolumes.hollowNodeAffinity(topology))
            .withClaimRef(Binding.referenceTo(claim))
            .withPersistentVolumeReclaimPolicy(storageClass.reclaimPolicy().orElse("Delete"))
            .withStorageClassName(storageClass.name())
            .withAccessModes(claim.spec().accessModes())
            .withVolumeAttributesClassName(claim.spec().volumeAttributesClassName())
            .withVolumeMode(claim.spec().volumeMode());
    return new PersistentVolume()
        .withName(name)
        .withAnnotation(StorageFields.BOUND_BY_CONTROLLER, "yes")
        .withAnnotation(SimulatedVolumes.PROVISIONED_BY, SimulatedVolumes.PROVISIONER)
        .withSpec(
            // The name of a CSI driver has no slash.
            driver.contains("/")
                ? spec.withHostPath(
                    path -> path.withPath(IMPOSSIBLE_DIRECTORY + name).withType("Directory"))
                : spec.withCsi(
                    csi -> csi.withDriver(driver).withVolumeHandle("simulated-" + name)));
  }
}

package io.binnacle.controllers.volumebinder;

import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.PersistentVolumeSpec;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.Map;
import java.util.Optional;

/// Creates PersistentVolumes without storage, for pods on hollow nodes.
final class SimulatedVolumeFactory {
  private static final String HOST_NAME = "kubernetes.io/hostname";

  /// No machine can have a directory here, so a real kubelet fails to mount the volume even if it
  /// ignores the node affinity.
  private static final String IMPOSSIBLE_DIRECTORY = "/dev/null/simulated/";

  private SimulatedVolumeFactory() {}

  /// Returns a volume that is bound to a claim from the beginning.
  ///
  /// @param node the only node that can use the volume; empty if all hollow nodes can
  static PersistentVolume of(
      PersistentVolumeClaim claim, StorageClass storageClass, Optional<Node> node) {
    String name = "pvc-" + claim.uid();
    PersistentVolumeSpec spec =
        new PersistentVolumeSpec()
            .withCapacity(Map.of("storage", VolumeFields.requestedSize(claim)))
            .withHostPath(path -> path.withPath(IMPOSSIBLE_DIRECTORY + name).withType("Directory"))
            .withNodeAffinity(
                SimulatedVolumes.hollowNodeAffinity(
                    node.map(SimulatedVolumeFactory::hostName).stream().toList()))
            .withClaimRef(Binding.referenceTo(claim))
            .withPersistentVolumeReclaimPolicy(storageClass.reclaimPolicy().orElse("Delete"))
            .withStorageClassName(storageClass.name())
            .withAccessModes(claim.spec().accessModes())
            .withVolumeMode(claim.spec().volumeMode());
    return new PersistentVolume()
        .withName(name)
        .withAnnotation(StorageFields.BOUND_BY_CONTROLLER, "yes")
        .withAnnotation(SimulatedVolumes.PROVISIONED_BY, SimulatedVolumes.PROVISIONER)
        .withSpec(spec);
  }

  private static NodeSelectorRequirement hostName(Node node) {
    return SimulatedVolumes.requirement(HOST_NAME, node.label(HOST_NAME).orElse(node.name()));
  }
}

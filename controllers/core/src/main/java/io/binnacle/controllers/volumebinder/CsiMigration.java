package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.views.ApiObject;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.util.Optional;

/// Hands the claims and volumes of migrated in-tree plugins over to their CSI drivers. An external
/// provisioner handles such an object only if its `migrated-to` annotation names the driver.
final class CsiMigration {
  /// Keeps a volume until kube-controller-manager has deleted its storage.
  static final String IN_TREE_FINALIZER = "kubernetes.io/pv-controller";

  /// The same for a CSI driver, which a volume keeps if its migration was undone.
  private static final String EXTERNAL_FINALIZER =
      "external-provisioner.volume.kubernetes.io/finalizer";

  private CsiMigration() {}

  /// Returns a claim with the annotation that its provisioner requires.
  static PersistentVolumeClaim ofClaim(PersistentVolumeClaim claim) {
    return claim
        .annotation(StorageFields.STORAGE_PROVISIONER)
        .or(() -> claim.annotation(StorageFields.BETA_STORAGE_PROVISIONER))
        .map(provisioner -> annotated(claim, provisioner))
        .orElse(claim);
  }

  /// Returns a volume with the annotation that its provisioner requires, and with the in-tree
  /// finalizer only if an in-tree plugin must delete the storage.
  static PersistentVolume ofVolume(PersistentVolume volume) {
    Optional<String> provisioner = volume.annotation(SimulatedVolumes.PROVISIONED_BY);
    if (provisioner.isEmpty()) {
      return volume;
    }
    PersistentVolume annotated = annotated(volume, provisioner.get());
    if (MigratedPlugin.named(provisioner.get()).isPresent()) {
      return annotated.withoutFinalizer(IN_TREE_FINALIZER);
    }
    if (!provisioner.get().startsWith(VolumeProvisioner.IN_TREE_PREFIX)) {
      return annotated;
    }
    PersistentVolume inTree = annotated.withoutFinalizer(EXTERNAL_FINALIZER);
    if (!volume.spec().persistentVolumeReclaimPolicy().equals("Delete")) {
      return inTree.withoutFinalizer(IN_TREE_FINALIZER);
    }
    // The API server rejects new finalizers on an object that is being deleted.
    return volume.isBeingDeleted() ? inTree : inTree.withFinalizer(IN_TREE_FINALIZER);
  }

  private static <T extends ApiObject<T>> T annotated(T object, String provisioner) {
    return MigratedPlugin.named(provisioner)
        .map(plugin -> object.withAnnotation(StorageFields.MIGRATED_TO, plugin.driver()))
        .orElseGet(() -> object.withoutAnnotation(StorageFields.MIGRATED_TO));
  }
}

package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.controllers.common.claim.SimulatedVolumes;
import io.binnacle.views.ApiObject;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.util.Optional;

/// Hands the claims and volumes of migrated in-tree plugins over to their CSI drivers. An external
/// provisioner handles such an object only if its `migrated-to` annotation names the driver.
final class CsiMigration {
  /// Keeps a volume until kube-controller-manager has deleted its storage.
  static final String IN_TREE_FINALIZER = "kubernetes.io/pv-controller";

  private CsiMigration() {}

  /// Returns a claim with the annotation that its provisioner requires.
  static PersistentVolumeClaim ofClaim(PersistentVolumeClaim claim) {
    return claim
        .annotation(StorageFields.STORAGE_PROVISIONER)
        .or(() -> claim.annotation(StorageFields.BETA_STORAGE_PROVISIONER))
        .map(provisioner -> annotated(claim, provisioner))
        .orElse(claim);
  }

  /// Returns a volume with the annotation that its provisioner requires, and without the in-tree
  /// finalizer unless an in-tree plugin must still delete the storage.
  static PersistentVolume ofVolume(PersistentVolume volume) {
    Optional<String> provisioner = volume.annotation(SimulatedVolumes.PROVISIONED_BY);
    if (provisioner.isEmpty()) {
      return volume;
    }
    PersistentVolume annotated = annotated(volume, provisioner.get());
    boolean needsFinalizer =
        MigratedPlugin.named(provisioner.get()).isEmpty()
            && volume.spec().persistentVolumeReclaimPolicy().equals("Delete");
    return needsFinalizer ? annotated : annotated.withoutFinalizer(IN_TREE_FINALIZER);
  }

  private static <T extends ApiObject<T>> T annotated(T object, String provisioner) {
    return MigratedPlugin.named(provisioner)
        .map(plugin -> object.withAnnotation(StorageFields.MIGRATED_TO, plugin.driver()))
        .orElseGet(() -> object.withoutAnnotation(StorageFields.MIGRATED_TO));
  }
}

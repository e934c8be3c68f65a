package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.MigratedPlugin;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.SimulatedVolumes;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Hands the claims and volumes of migrated in-tree plugins over to their CSI drivers. An external
/// provisioner handles such an object only if its `migrated-to` annotation names the driver.
final class CsiMigration {
  /// Keeps a volume until kube-controller-manager has deleted its storage.
  static final String IN_TREE_FINALIZER = "kubernetes.io/pv-controller";

  private CsiMigration() {}

  /// Returns a claim with the annotation that its provisioner requires.
  static ObjectValue ofClaim(ObjectValue claim) {
    return ObjectMeta.annotation(claim, StorageFields.STORAGE_PROVISIONER)
        .or(() -> ObjectMeta.annotation(claim, StorageFields.BETA_STORAGE_PROVISIONER))
        .map(provisioner -> annotated(claim, provisioner))
        .orElse(claim);
  }

  /// Returns a volume with the annotation that its provisioner requires, and without the in-tree
  /// finalizer unless an in-tree plugin must still delete the storage.
  static ObjectValue ofVolume(ObjectValue volume) {
    Optional<String> provisioner = ObjectMeta.annotation(volume, SimulatedVolumes.PROVISIONED_BY);
    if (provisioner.isEmpty()) {
      return volume;
    }
    ObjectValue annotated = annotated(volume, provisioner.get());
    boolean needsFinalizer =
        MigratedPlugin.named(provisioner.get()).isEmpty()
            && StorageFields.reclaimPolicy(volume).equals("Delete");
    return needsFinalizer ? annotated : Finalizers.without(annotated, IN_TREE_FINALIZER);
  }

  private static ObjectValue annotated(ObjectValue object, String provisioner) {
    return MigratedPlugin.named(provisioner)
        .map(plugin -> StorageFields.annotated(object, StorageFields.MIGRATED_TO, plugin.driver()))
        .orElseGet(() -> object.withoutAt("metadata", "annotations", StorageFields.MIGRATED_TO));
  }
}

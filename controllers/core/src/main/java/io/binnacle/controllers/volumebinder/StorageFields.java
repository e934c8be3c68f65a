package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Reads and sets fields and annotations of PersistentVolumes and PersistentVolumeClaims.
final class StorageFields {
  static final GroupVersionResource CLAIMS = GroupVersionResource.core("persistentvolumeclaims");
  static final GroupVersionResource VOLUMES = GroupVersionResource.core("persistentvolumes");
  static final GroupVersionResource CLASSES =
      new GroupVersionResource("storage.k8s.io", "v1", "storageclasses");

  /// Set on a claim that has been bound to a volume, even if the volume no longer exists.
  static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

  /// Set on a claim whose volume, or a volume whose claim, was chosen by this controller and not by
  /// a user.
  static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

  /// Names the CSI driver that has replaced the in-tree plugin of a volume.
  static final String MIGRATED_TO = "pv.kubernetes.io/migrated-to";

  /// Names the node that the scheduler has chosen for the first pod of a claim.
  static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

  /// Names the provisioner that must create a volume for a claim.
  static final String STORAGE_PROVISIONER = "volume.kubernetes.io/storage-provisioner";

  static final String BETA_STORAGE_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";
  private static final String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";
  private static final String YES = "yes";

  private StorageFields() {}

  static boolean hasAnnotation(ObjectValue object, String name) {
    return ObjectMeta.annotation(object, name).isPresent();
  }

  /// Returns the object with an annotation whose value does not matter.
  static ObjectValue marked(ObjectValue object, String annotation) {
    return hasAnnotation(object, annotation) ? object : annotated(object, annotation, YES);
  }

  static ObjectValue annotated(ObjectValue object, String annotation, String value) {
    return object.withAt(Value.of(value), "metadata", "annotations", annotation);
  }

  /// Returns the name of the StorageClass that a claim requests; empty if it requests none.
  static String classOfClaim(ObjectValue claim) {
    return ObjectMeta.annotation(claim, BETA_CLASS)
        .or(() -> claim.text("spec", "storageClassName"))
        .orElse("");
  }

  /// Whether a claim names a StorageClass, even if the name is empty. Other claims get the default
  /// class.
  static boolean namesClass(ObjectValue claim) {
    return hasAnnotation(claim, BETA_CLASS) || claim.text("spec", "storageClassName").isPresent();
  }

  static String classOfVolume(ObjectValue volume) {
    return ObjectMeta.annotation(volume, BETA_CLASS)
        .or(() -> volume.text("spec", "storageClassName"))
        .orElse("");
  }

  static Quantity requestOf(ObjectValue claim) {
    return quantity(claim.text("spec", "resources", "requests", "storage"));
  }

  static Quantity capacityOf(ObjectValue volume) {
    return quantity(volume.text("spec", "capacity", "storage"));
  }

  private static Quantity quantity(Optional<String> text) {
    return text.flatMap(Quantity::parse).orElse(Quantity.ZERO);
  }

  /// Returns the name of the volume that a claim is bound to or requests.
  static String volumeNameOf(ObjectValue claim) {
    return claim.text("spec", "volumeName").orElse("");
  }

  /// Returns the key of the claim that a volume is bound to or reserved for.
  static Optional<ObjectKey> claimOf(ObjectValue volume) {
    return volume
        .object("spec", "claimRef")
        .map(
            claim ->
                new ObjectKey(claim.text("namespace").orElse(""), claim.text("name").orElse("")));
  }

  /// Returns the uid of the claim that a volume is bound to; empty while it is only reserved for a
  /// name.
  static String claimUidOf(ObjectValue volume) {
    return volume.text("spec", "claimRef", "uid").orElse("");
  }

  /// Whether a volume is bound to a claim or reserved for it.
  static boolean refersTo(ObjectValue volume, ObjectValue claim) {
    String uid = claimUidOf(volume);
    return claimOf(volume).equals(Optional.of(ObjectMeta.key(claim)))
        && (uid.isEmpty() || uid.equals(ObjectMeta.uid(claim)));
  }

  static String phase(ObjectValue object) {
    return object.text("status", "phase").orElse("");
  }

  static String reclaimPolicy(ObjectValue volume) {
    return volume.text("spec", "persistentVolumeReclaimPolicy").orElse("");
  }
}

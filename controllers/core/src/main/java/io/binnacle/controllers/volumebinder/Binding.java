package io.binnacle.controllers.volumebinder;

import io.binnacle.spi.model.Quantity;
import io.binnacle.views.MapView;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.PersistentVolumeClaimStatus;
import io.binnacle.views.core.v1.PersistentVolumeSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Computes how claims and volumes change when they are bound to each other, or when a binding
/// ends.
final class Binding {
  /// The size of the file system on a volume that has been enlarged while the file system has not.
  private static final String PRE_RESIZE_CAPACITY =
      "volume.alpha.kubernetes.io/pre-resize-capacity";

  private Binding() {}

  /// Returns a volume that refers to its claim.
  static PersistentVolume volumeBoundTo(PersistentVolume volume, PersistentVolumeClaim claim) {
    PersistentVolume bound =
        StorageFields.claimUidOf(volume).equals(claim.uid())
            ? volume
            : volume.withSpec(spec -> spec.withClaimRef(referenceTo(claim)));
    return StorageFields.refersTo(volume, claim)
        ? bound
        : StorageFields.marked(bound, StorageFields.BOUND_BY_CONTROLLER);
  }

  /// Returns the reference by which a volume belongs to a claim.
  static ObjectReference referenceTo(PersistentVolumeClaim claim) {
    return new ObjectReference()
        .withKind("PersistentVolumeClaim")
        .withNamespace(claim.namespace())
        .withName(claim.name())
        .withUid(claim.uid())
        .withApiVersion("v1")
        .withResourceVersion(claim.metadata().resourceVersion());
  }

  /// Returns a claim that names its volume.
  static PersistentVolumeClaim claimBoundTo(PersistentVolumeClaim claim, PersistentVolume volume) {
    String name = volume.name();
    PersistentVolumeClaim bound =
        claim.spec().volumeName().equals(name)
            ? claim
            : StorageFields.marked(
                claim.withSpec(spec -> spec.withVolumeName(name)),
                StorageFields.BOUND_BY_CONTROLLER);
    return StorageFields.marked(bound, StorageFields.BIND_COMPLETED);
  }

  /// Returns a volume without its claim. If a user has reserved the volume, it stays reserved for
  /// the claim's name.
  static PersistentVolume unbound(PersistentVolume volume) {
    return StorageFields.hasAnnotation(volume, StorageFields.BOUND_BY_CONTROLLER)
        ? volume
            .withSpec(PersistentVolumeSpec::withoutClaimRef)
            .withoutAnnotation(StorageFields.BOUND_BY_CONTROLLER)
        : volume.withSpec(spec -> spec.withClaimRef(spec.claimRef().withUid("")));
  }

  /// Returns a claim with the status that it has without a volume.
  static PersistentVolumeClaim withoutVolume(PersistentVolumeClaim claim, String phase) {
    return claim.withStatus(
        claim
            .status()
            .withPhase(phase)
            .withAccessModes(List.of())
            .withCapacity(Map.of())
            .withCurrentVolumeAttributesClassName(Optional.empty()));
  }

  /// Returns a claim with the status that it has with a volume. The capacity and
  /// VolumeAttributesClass of a bound claim are updated by the controllers that change the volume.
  static PersistentVolumeClaim withVolume(PersistentVolumeClaim claim, PersistentVolume volume) {
    PersistentVolumeSpec spec = volume.spec();
    PersistentVolumeClaimStatus status = claim.status().withAccessModes(spec.accessModes());
    if (status.phase().equals("Bound")) {
      return claim.withStatus(status);
    }
    if (status.phase().equals("Pending")) {
      status = status.withCurrentVolumeAttributesClassName(spec.volumeAttributesClassName());
    }
    MapView<Quantity> capacity =
        volume
            .annotation(PRE_RESIZE_CAPACITY)
            .flatMap(Quantity::parse)
            .map(fileSystem -> spec.capacity().with("storage", fileSystem))
            .orElse(spec.capacity());
    return claim.withStatus(status.withCapacity(capacity).withPhase("Bound"));
  }
}

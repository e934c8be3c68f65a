package io.binnacle.controllers.volumebinder;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.claim.VolumeBindings;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Finds volumes that satisfy a claim.
final class VolumeMatch {
  /// The volume that exceeds the request least comes first.
  private static final Comparator<PersistentVolume> BY_SURPLUS =
      Comparator.<PersistentVolume>comparingInt(volume -> volume.spec().accessModes().size())
          .thenComparing(VolumeFields::capacity)
          .thenComparing(PersistentVolume::name);

  private VolumeMatch() {}

  /// Returns why a volume cannot be bound to a claim that requests it by name; empty if it can.
  static Optional<String> mismatch(PersistentVolume volume, PersistentVolumeClaim claim) {
    if (volume.isBeingDeleted()) {
      return Optional.of("the volume is marked for deletion \"%s\"".formatted(volume.name()));
    }
    if (!isLargeEnough(volume, claim)) {
      return Optional.of("requested PV is too small");
    }
    if (!hasSameClass(volume, claim)) {
      return Optional.of("storageClassName does not match");
    }
    if (!hasSameAttributesClass(volume, claim)) {
      return Optional.of("volumeAttributesClassName does not match");
    }
    if (!hasSameMode(volume, claim)) {
      return Optional.of("incompatible volumeMode");
    }
    return hasAccessModes(volume, claim)
        ? Optional.empty()
        : Optional.of("incompatible accessMode");
  }

  /// Returns the volume that is reserved for a claim, if it satisfies the claim. Its class and
  /// labels do not matter.
  static Optional<PersistentVolume> reserved(
      PersistentVolumeClaim claim, Collection<PersistentVolume> volumes) {
    return volumes.stream()
        .filter(volume -> StorageFields.refersTo(volume, claim) && satisfies(volume, claim))
        .min(BY_SURPLUS);
  }

  /// Returns the best volume for a claim among those that are available.
  static Optional<PersistentVolume> best(
      PersistentVolumeClaim claim, Collection<PersistentVolume> volumes) {
    return volumes.stream().filter(volume -> isAvailableTo(volume, claim)).min(BY_SURPLUS);
  }

  /// Whether a volume is available and could be bound to a claim.
  static boolean isAvailableTo(PersistentVolume volume, PersistentVolumeClaim claim) {
    return VolumeBindings.claimOf(volume).isEmpty()
        && volume.status().phase().equals("Available")
        && hasSameClass(volume, claim)
        && satisfies(volume, claim)
        && isSelected(volume, claim);
  }

  private static boolean satisfies(PersistentVolume volume, PersistentVolumeClaim claim) {
    return isLargeEnough(volume, claim)
        && hasSameMode(volume, claim)
        && hasSameAttributesClass(volume, claim)
        && hasAccessModes(volume, claim)
        && !volume.isBeingDeleted();
  }

  /// A claim without a selector takes any volume.
  private static boolean isSelected(PersistentVolume volume, PersistentVolumeClaim claim) {
    return !claim.spec().selector().isPresent()
        || Selectors.of(claim.spec().selector()).selects(volume.json());
  }

  private static boolean isLargeEnough(PersistentVolume volume, PersistentVolumeClaim claim) {
    return VolumeFields.capacity(volume).compareTo(VolumeFields.requestedSize(claim)) >= 0;
  }

  private static boolean hasSameClass(PersistentVolume volume, PersistentVolumeClaim claim) {
    return VolumeFields.className(volume).equals(VolumeFields.className(claim));
  }

  private static boolean hasSameAttributesClass(
      PersistentVolume volume, PersistentVolumeClaim claim) {
    String wanted = claim.spec().volumeAttributesClassName().orElse("");
    return volume.spec().volumeAttributesClassName().orElse("").equals(wanted);
  }

  static boolean hasSameMode(PersistentVolume volume, PersistentVolumeClaim claim) {
    String wanted = claim.spec().volumeMode().orElse("Filesystem");
    return volume.spec().volumeMode().orElse("Filesystem").equals(wanted);
  }

  private static boolean hasAccessModes(PersistentVolume volume, PersistentVolumeClaim claim) {
    return HashTables.setOf(volume.spec().accessModes()).containsAll(claim.spec().accessModes());
  }
}

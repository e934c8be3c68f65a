package io.binnacle.controllers.volumebinder;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Finds volumes that satisfy a claim.
final class VolumeMatch {
  /// The volume that exceeds the request least comes first.
  private static final Comparator<ObjectValue> BY_SURPLUS =
      Comparator.<ObjectValue>comparingInt(volume -> volume.texts("spec", "accessModes").size())
          .thenComparing(StorageFields::capacityOf)
          .thenComparing(ObjectMeta::name);

  private VolumeMatch() {}

  /// Returns why a volume cannot be bound to a claim that requests it by name; empty if it can.
  static Optional<String> mismatch(ObjectValue volume, ObjectValue claim) {
    if (ObjectMeta.isBeingDeleted(volume)) {
      return Optional.of(
          "the volume is marked for deletion \"%s\"".formatted(ObjectMeta.name(volume)));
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
  static Optional<ObjectValue> reserved(ObjectValue claim, Collection<ObjectValue> volumes) {
    return volumes.stream()
        .filter(volume -> StorageFields.refersTo(volume, claim) && satisfies(volume, claim))
        .min(BY_SURPLUS);
  }

  /// Returns the best volume for a claim among those that are available.
  static Optional<ObjectValue> best(ObjectValue claim, Collection<ObjectValue> volumes) {
    return volumes.stream().filter(volume -> isAvailableTo(volume, claim)).min(BY_SURPLUS);
  }

  /// Whether a volume is available and could be bound to a claim.
  static boolean isAvailableTo(ObjectValue volume, ObjectValue claim) {
    return StorageFields.claimOf(volume).isEmpty()
        && StorageFields.phase(volume).equals("Available")
        && hasSameClass(volume, claim)
        && satisfies(volume, claim)
        && isSelected(volume, claim);
  }

  private static boolean satisfies(ObjectValue volume, ObjectValue claim) {
    return isLargeEnough(volume, claim)
        && hasSameMode(volume, claim)
        && hasSameAttributesClass(volume, claim)
        && hasAccessModes(volume, claim)
        && !ObjectMeta.isBeingDeleted(volume);
  }

  /// A claim without a selector takes any volume.
  private static boolean isSelected(ObjectValue volume, ObjectValue claim) {
    Optional<ObjectValue> selector = claim.object("spec", "selector");
    return selector.isEmpty() || LabelSelector.of(selector).selects(volume);
  }

  private static boolean isLargeEnough(ObjectValue volume, ObjectValue claim) {
    return StorageFields.capacityOf(volume).compareTo(StorageFields.requestOf(claim)) >= 0;
  }

  private static boolean hasSameClass(ObjectValue volume, ObjectValue claim) {
    return StorageFields.classOfVolume(volume).equals(StorageFields.classOfClaim(claim));
  }

  private static boolean hasSameAttributesClass(ObjectValue volume, ObjectValue claim) {
    String field = "volumeAttributesClassName";
    return volume.text("spec", field).orElse("").equals(claim.text("spec", field).orElse(""));
  }

  static boolean hasSameMode(ObjectValue volume, ObjectValue claim) {
    return mode(volume).equals(mode(claim));
  }

  private static String mode(ObjectValue object) {
    return object.text("spec", "volumeMode").orElse("Filesystem");
  }

  private static boolean hasAccessModes(ObjectValue volume, ObjectValue claim) {
    return volume.texts("spec", "accessModes").containsAll(claim.texts("spec", "accessModes"));
  }
}

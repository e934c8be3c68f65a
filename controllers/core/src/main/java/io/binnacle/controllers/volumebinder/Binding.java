package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Computes how claims and volumes change when they are bound to each other, or when a binding
/// ends.
final class Binding {
  /// The size of the file system on a volume that has been enlarged while the file system has not.
  private static final String PRE_RESIZE_CAPACITY =
      "volume.alpha.kubernetes.io/pre-resize-capacity";

  private static final String CURRENT_CLASS = "currentVolumeAttributesClassName";

  private Binding() {}

  /// Returns a volume that refers to its claim.
  static ObjectValue volumeBoundTo(ObjectValue volume, ObjectValue claim) {
    ObjectValue bound =
        StorageFields.claimUidOf(volume).equals(ObjectMeta.uid(claim))
            ? volume
            : volume.withAt(referenceTo(claim), "spec", "claimRef");
    return StorageFields.refersTo(volume, claim)
        ? bound
        : StorageFields.marked(bound, StorageFields.BOUND_BY_CONTROLLER);
  }

  /// Returns the reference by which a volume belongs to a claim.
  static ObjectValue referenceTo(ObjectValue claim) {
    return ObjectValue.builder()
        .put("kind", "PersistentVolumeClaim")
        .put("namespace", ObjectMeta.namespace(claim))
        .put("name", ObjectMeta.name(claim))
        .put("uid", ObjectMeta.uid(claim))
        .put("apiVersion", "v1")
        .put("resourceVersion", claim.text("metadata", "resourceVersion").orElse(""))
        .build();
  }

  /// Returns a claim that names its volume.
  static ObjectValue claimBoundTo(ObjectValue claim, ObjectValue volume) {
    String name = ObjectMeta.name(volume);
    ObjectValue bound =
        StorageFields.volumeNameOf(claim).equals(name)
            ? claim
            : StorageFields.marked(
                claim.withAt(Value.of(name), "spec", "volumeName"),
                StorageFields.BOUND_BY_CONTROLLER);
    return StorageFields.marked(bound, StorageFields.BIND_COMPLETED);
  }

  /// Returns a volume without its claim. If a user has reserved the volume, it stays reserved for
  /// the claim's name.
  static ObjectValue unbound(ObjectValue volume) {
    if (!StorageFields.hasAnnotation(volume, StorageFields.BOUND_BY_CONTROLLER)) {
      return volume.withoutAt("spec", "claimRef", "uid");
    }
    ObjectValue free =
        volume
            .withoutAt("spec", "claimRef")
            .withoutAt("metadata", "annotations", StorageFields.BOUND_BY_CONTROLLER);
    return free.object("metadata", "annotations").filter(ObjectValue::isEmpty).isPresent()
        ? free.withoutAt("metadata", "annotations")
        : free;
  }

  /// Returns a claim with the status that it has without a volume.
  static ObjectValue withoutVolume(ObjectValue claim, String phase) {
    ObjectValue changed = claim.withAt(Value.of(phase), "status", "phase");
    for (String field : List.of("accessModes", "capacity", CURRENT_CLASS)) {
      changed = changed.withoutAt("status", field);
    }
    return changed;
  }

  /// Returns a claim with the status that it has with a volume. The capacity and
  /// VolumeAttributesClass of a bound claim are updated by the controllers that change the volume.
  static ObjectValue withVolume(ObjectValue claim, ObjectValue volume) {
    ObjectValue changed = copy(volume, "accessModes", claim, "accessModes");
    String phase = StorageFields.phase(claim);
    if (phase.equals("Bound")) {
      return changed;
    }
    changed = copy(volume, "capacity", changed, "capacity");
    Optional<String> fileSystem =
        ObjectMeta.annotation(volume, PRE_RESIZE_CAPACITY)
            .filter(size -> Quantity.parse(size).isPresent());
    if (fileSystem.isPresent()) {
      changed = changed.withAt(Value.of(fileSystem.get()), "status", "capacity", "storage");
    }
    if (phase.equals("Pending")) {
      changed = copy(volume, "volumeAttributesClassName", changed, CURRENT_CLASS);
    }
    return changed.withAt(Value.of("Bound"), "status", "phase");
  }

  private static ObjectValue copy(
      ObjectValue volume, String specField, ObjectValue claim, String statusField) {
    return volume
        .at("spec", specField)
        .map(value -> claim.withAt(value, "status", statusField))
        .orElseGet(() -> claim.withoutAt("status", statusField));
  }
}

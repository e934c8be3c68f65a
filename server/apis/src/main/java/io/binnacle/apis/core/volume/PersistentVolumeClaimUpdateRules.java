package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.JsonDiff;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.math.BigDecimal;
import java.util.Optional;

/// Checks that the immutable fields of a PersistentVolumeClaim are unchanged: the part of
/// `ValidatePersistentVolumeClaimUpdate` of Kubernetes that compares the new claim with the stored
/// one.
final class PersistentVolumeClaimUpdateRules {
  private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

  private PersistentVolumeClaimUpdateRules() {}

  static void check(ValidatedField object, ObjectValue stored) {
    ValidatedField old = object.other(stored);
    ObjectValue after = object.field("spec").object();
    ObjectValue shown = object.field("spec").shownObject();
    ObjectValue before = old.field("spec").object();
    // `after` is compared with `before`, and the error message prints `shown`. Fields that may
    // change are made equal first.
    if (before.text("volumeName").orElse("").isEmpty()) {
      before = withMemberOf(before, after, "volumeName");
    }
    if (movesClassToField(object, old)) {
      after = after.without("storageClassName");
      shown = shown.without("storageClassName");
    } else {
      checkAnnotation(object, old);
      if (getsStorageClass(object, old)) {
        after = withMemberOf(after, before, "storageClassName");
        shown = withMemberOf(shown, before, "storageClassName");
      }
    }
    if (object.field("status", "phase").is("Bound")) {
      if (object.field("spec", "resources", "requests").isPresent()) {
        Value size = before.at("resources", "requests", "storage").orElse(Value.of("0"));
        after = after.withAt(size, "resources", "requests", "storage");
        shown = shown.withAt(size, "resources", "requests", "storage");
      }
      after = withMemberOf(after, before, "volumeAttributesClassName");
      shown = withMemberOf(shown, before, "volumeAttributesClassName");
    }
    KubernetesVersion version = object.features().version();
    ObjectValue oldStruct = GoStruct.PVC_SPEC.of(before, version);
    if (!GoStruct.PVC_SPEC.of(after, version).equals(oldStruct)) {
      object
          .field("spec")
          .reportForbidden(
              "spec is immutable after creation except resources.requests and"
                  + " volumeAttributesClassName for bound claims\n"
                  + JsonDiff.of(oldStruct, GoStruct.PVC_SPEC.of(shown, version)));
    }
    checkSize(object, old);
    // Upstream's path lacks `spec`.
    object
        .field("spec", "volumeMode")
        .withPath("volumeMode")
        .requireUnchangedEnum(old.field("spec", "volumeMode"));
    checkAttributesClass(object, old);
  }

  /// Returns `spec` with a member copied from `other`; without the member if `other` has none.
  private static ObjectValue withMemberOf(ObjectValue spec, ObjectValue other, String member) {
    Optional<Value> value = other.get(member).filter(v -> !(v instanceof NullValue));
    return value.isPresent() ? spec.with(member, value.get()) : spec.without(member);
  }

  private static ValidatedField annotation(ValidatedField object) {
    return object.field("metadata", "annotations").entry(CLASS_ANNOTATION);
  }

  /// Whether the storage class moves from the deprecated annotation to its field.
  private static boolean movesClassToField(ValidatedField object, ValidatedField old) {
    ValidatedField before = annotation(old);
    ValidatedField after = annotation(object);
    ValidatedField name = object.field("spec", "storageClassName");
    return before.isPresent()
        && !old.field("spec", "storageClassName").isPresent()
        && name.isPresent()
        && name.is(before.text())
        && (!after.isPresent() || after.is(before.text()));
  }

  /// Whether `storageClassName` is set for the first time. If the stored claim has the deprecated
  /// annotation, the new name must be the one in it.
  private static boolean getsStorageClass(ValidatedField object, ValidatedField old) {
    ValidatedField name = object.field("spec", "storageClassName");
    ValidatedField before = annotation(old);
    return name.isPresent()
        && !old.field("spec", "storageClassName").isPresent()
        && (!before.isPresent() || name.is(before.text()));
  }

  private static void checkAnnotation(ValidatedField object, ValidatedField old) {
    annotation(object)
        .withPath("metadata.annotations." + CLASS_ANNOTATION)
        .requireUnchangedString(annotation(old));
  }

  private static void checkSize(ValidatedField object, ValidatedField old) {
    ValidatedField size = object.field("spec", "resources", "requests", "storage");
    BigDecimal now = ResourceRules.valueOf(size);
    BigDecimal before =
        ResourceRules.valueOf(old.field("spec", "resources", "requests", "storage"));
    BigDecimal capacity = ResourceRules.valueOf(old.field("status", "capacity", "storage"));
    if (now.compareTo(before) < 0 && now.compareTo(capacity) <= 0) {
      size.reportForbidden("field can not be less than status.capacity");
    }
  }

  private static void checkAttributesClass(ValidatedField object, ValidatedField old) {
    ValidatedField name = object.field("spec", "volumeAttributesClassName");
    boolean changed = !name.value().equals(old.field("spec", "volumeAttributesClassName").value());
    if (!changed || !old.field("status", "currentVolumeAttributesClassName").isPresent()) {
      return;
    }
    if (name.isEmpty()) {
      name.reportForbidden(
          "update to "
              + (name.isPresent() ? "empty string" : "nil")
              + " is forbidden when status.currentVolumeAttributesClassName is not nil");
    }
  }
}

package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Validates PersistentVolumeClaims and volume claim templates, as `ValidatePersistentVolumeClaim`
/// and `ValidatePersistentVolumeClaimUpdate` of Kubernetes do.
public final class PersistentVolumeClaimRules implements KindRules {
  static final List<String> ACCESS_MODES =
      List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");
  static final List<String> VOLUME_MODES = List.of("Block", "Filesystem");

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField before = object.other(old).field("spec");
    boolean allowAnyApiGroup =
        before.field("dataSource", "apiGroup").isPresent()
            || before.field("dataSourceRef", "apiGroup").isPresent();
    boolean allowAnyLabelValue =
        before.field("selector").isPresent() && !SelectorRules.isValid(before.field("selector"));
    checkSpec(object.field("spec"), allowAnyApiGroup, allowAnyLabelValue);
    if (!object.has(VersionChange.SINGLE_UPDATE_VALIDATION)) {
      checkSpec(object.field("spec"), allowAnyApiGroup, allowAnyLabelValue);
    }
    PersistentVolumeClaimUpdateRules.check(object, old);
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    PersistentVolumeClaimStatusRules.check(object);
  }

  /// Validates the specification of a new claim.
  public static void checkSpec(ValidatedField spec) {
    checkSpec(spec, /* allowAnyApiGroup= */ false, /* allowAnyLabelValue= */ false);
  }

  private static void checkSpec(
      ValidatedField spec, boolean allowAnyApiGroup, boolean allowAnyLabelValue) {
    spec.field("accessModes").requireNonEmpty("at least 1 access mode is required");
    SelectorRules.check(spec.field("selector"), allowAnyLabelValue);
    checkAccessModes(spec.field("accessModes"));
    ValidatedField size = spec.field("resources", "requests", "storage");
    // Upstream's path lacks `requests`.
    ValidatedField request = size.withPath(spec.path() + ".resources[storage]");
    if (!size.isPresent()) {
      request.reportRequired();
    } else if (ResourceRules.checkPositive(request)) {
      ResourceRules.checkAmount(request, "storage");
    }
    checkClassName(spec.field("storageClassName"));
    spec.field("volumeMode").checkEnumIfPresent(VOLUME_MODES);
    checkSource(spec.field("dataSource"), allowAnyApiGroup);
    ValidatedField reference = spec.field("dataSourceRef");
    checkSource(reference, allowAnyApiGroup);
    reference.field("namespace").checkIfNotEmpty(NameRules::dnsLabel);
    checkSourcesMatch(spec);
    checkClassName(spec.field("volumeAttributesClassName"));
  }

  static void checkAccessModes(ValidatedField modes) {
    boolean oncePod = false;
    boolean otherModes = false;
    for (ValidatedField mode : modes.items()) {
      mode.withPath(modes.path()).requireOneOf(ACCESS_MODES);
      oncePod |= mode.is("ReadWriteOncePod");
      otherModes |= ACCESS_MODES.contains(mode.text()) && !mode.is("ReadWriteOncePod");
    }
    if (oncePod && otherModes) {
      modes.reportForbidden("may not use ReadWriteOncePod with other access modes");
    }
  }

  static void checkClassName(ValidatedField name) {
    name.checkIfNotEmpty(NameRules::dnsSubdomain);
  }

  private static void checkSource(ValidatedField source, boolean allowAnyApiGroup) {
    if (!source.isPresent()) {
      return;
    }
    source.field("name").requireNonEmpty();
    ValidatedField kind = source.field("kind");
    kind.requireNonEmpty();
    ValidatedField group = source.field("apiGroup");
    if (group.isEmpty()) {
      if (!kind.is("PersistentVolumeClaim")) {
        source.reportInvalid(
            "must be 'PersistentVolumeClaim' when referencing the default apiGroup",
            FieldError.quote(kind.text()));
      }
    } else if (!allowAnyApiGroup) {
      group.check(NameRules::dnsSubdomain);
    }
  }

  /// Checks that `dataSource` and `dataSourceRef` match. Upstream gives the path of the source as
  /// the invalid value, which Go prints as `{}`.
  private static void checkSourcesMatch(ValidatedField spec) {
    ValidatedField source = spec.field("dataSource");
    ValidatedField reference = spec.field("dataSourceRef");
    if (!source.isPresent() || !reference.isPresent()) {
      return;
    }
    if (!reference.field("namespace").isEmpty()) {
      spec.reportInvalid("may not be specified when dataSourceRef.namespace is specified", "{}");
    } else if (!isSameSource(source, reference)) {
      spec.reportInvalid("must match dataSourceRef", "{}");
    }
  }

  private static boolean isSameSource(ValidatedField source, ValidatedField reference) {
    return source.field("apiGroup").value().equals(reference.field("apiGroup").value())
        && source.field("kind").is(reference.field("kind").text())
        && source.field("name").is(reference.field("name").text());
  }
}

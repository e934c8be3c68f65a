package io.binnacle.apis.storage;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.apis.core.volume.PersistentVolumeRules;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// Validates VolumeAttachments, as `ValidateVolumeAttachment` of Kubernetes does.
final class VolumeAttachmentRules implements KindRules {
  private static final int MAX_METADATA_BYTES = 256 * 1024;
  private static final int MAX_MESSAGE_LENGTH = 1024;
  private static final String EXACTLY_ONE_SOURCE =
      "must specify exactly one of inlineVolumeSpec and persistentVolumeName";

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    if (object.has(VersionChange.ATTACHMENT_NAMES_RECHECKED)) {
      CsiDriverNameRules.check(spec.field("attacher"));
      checkAllButNames(object);
    } else {
      checkWithoutNameFormats(object);
      CsiDriverNameRules.check(spec.field("attacher"));
    }
    spec.field("source", "persistentVolumeName").checkIfPresent(NameRules::dnsSubdomain);
  }

  private static void checkWithoutNameFormats(ValidatedField object) {
    object.field("spec", "attacher").requireNonEmpty();
    checkAllButNames(object);
  }

  private static void checkAllButNames(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    checkSource(spec.field("source"));
    ValidatedField node = spec.field("nodeName");
    node.checkString(NameRules::dnsSubdomain);
    checkStatus(object.field("status"));
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField spec = object.field("spec");
    if (object.has(VersionChange.ATTACHMENT_NAMES_RECHECKED)) {
      validateCreate(object);
    } else {
      checkWithoutNameFormats(object);
    }
    if (!object.has(VersionChange.SINGLE_UPDATE_VALIDATION)) {
      checkWithoutNameFormats(object);
    }
    GoStruct.VOLUME_ATTACHMENT_SPEC.requireUnchanged(spec, object.other(old).field("spec"));
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    validateUpdate(object, old);
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (old.isEmpty()) {
      DeclarativeValidation.checkDriverName(object.field("spec", "attacher"));
    }
    DeclarativeValidation.checkImmutable(object, old, "spec");
  }

  private static void checkSource(ValidatedField source) {
    ValidatedField volume = source.field("persistentVolumeName");
    ValidatedField inline = source.field("inlineVolumeSpec");
    if (!inline.isPresent() && !volume.isPresent()) {
      source.reportRequired(EXACTLY_ONE_SOURCE);
    } else if (inline.isPresent() && volume.isPresent()) {
      source.reportForbidden(EXACTLY_ONE_SOURCE);
    } else if (volume.isPresent()) {
      volume.requireNonEmpty("must specify non empty persistentVolumeName");
    } else {
      PersistentVolumeRules.checkInline(inline);
    }
  }

  private static void checkStatus(ValidatedField status) {
    ValidatedField metadata = status.field("attachmentMetadata");
    if (StorageClassRules.sizeInBytes(metadata) > MAX_METADATA_BYTES) {
      metadata.reportTooLong(MAX_METADATA_BYTES);
    }
    checkError(status.field("attachError"));
    checkError(status.field("detachError"));
  }

  private static void checkError(ValidatedField error) {
    ValidatedField message = error.field("message");
    if (message.text().length() > MAX_MESSAGE_LENGTH) {
      message.reportTooLong(
          error.has(VersionChange.ATTACHMENT_ERROR_LIMIT)
              ? MAX_MESSAGE_LENGTH
              : MAX_METADATA_BYTES);
    }
    error.field("errorCode").requireAtLeast(0, "must be between 0 and 2147483647, inclusive");
  }
}

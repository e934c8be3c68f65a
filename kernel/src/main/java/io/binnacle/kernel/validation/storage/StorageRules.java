package io.binnacle.kernel.validation.storage;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.kernel.validation.KindRules;
import io.binnacle.kernel.validation.ResourceRules;
import io.binnacle.kernel.validation.SelectorRules;
import io.binnacle.kernel.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;

/// Lists the validation rules for the kinds of `storage.k8s.io`, keyed by `resource.group`.
public final class StorageRules {
  private StorageRules() {}

  public static Map<String, KindRules> all() {
    return Map.of(
        "storageclasses.storage.k8s.io",
        new StorageClassRules(),
        "volumeattachments.storage.k8s.io",
        new VolumeAttachmentRules(),
        "csidrivers.storage.k8s.io",
        new CsiDriverRules(),
        "csinodes.storage.k8s.io",
        new CsiNodeRules(),
        "csistoragecapacities.storage.k8s.io",
        new CsiStorageCapacityRules(),
        "volumeattributesclasses.storage.k8s.io",
        new VolumeAttributesClassRules());
  }

  /// Validates CSIStorageCapacities, as upstream's `ValidateCSIStorageCapacity` does.
  private static final class CsiStorageCapacityRules implements KindRules {
    @Override
    public void validateCreate(ValidatedField object) {
      SelectorRules.check(object.field("nodeTopology"));
      ValidatedField name = object.field("storageClassName");
      NameRules.dnsSubdomain(name.text())
          .forEach(error -> name.reportInvalid(error, FieldError.quote(name.text())));
      if (object.field("capacity").isPresent()) {
        ResourceRules.checkNotNegative(object.field("capacity"));
      }
    }

    @Override
    public void validateUpdate(ValidatedField object, ObjectValue old) {
      validateCreate(object);
      ValidatedField before = ValidatedField.ignoringErrors(old);
      ValidatedField topology = object.field("nodeTopology");
      // An empty selector selects everything and so differs from an absent one.
      if (!topology.value().equals(before.field("nodeTopology").value())) {
        topology.reportInvalid("field is immutable");
      }
      object.field("storageClassName").requireUnchanged(before.field("storageClassName"));
    }
  }

  /// Validates VolumeAttributesClasses, as upstream's `ValidateVolumeAttributesClass` does.
  private static final class VolumeAttributesClassRules implements KindRules {
    @Override
    public void validateCreate(ValidatedField object) {
      StorageClassRules.checkProvisioner(object.field("driverName"));
      ValidatedField parameters = object.field("parameters");
      StorageClassRules.checkParameters(parameters);
      parameters.requireNonEmpty("must contain at least one key/value pair");
    }

    @Override
    public void validateUpdate(ValidatedField object, ObjectValue old) {
      ValidatedField before = ValidatedField.ignoringErrors(old);
      if (!object.field("driverName").is(before.field("driverName").text())) {
        object.field("driverName").reportForbidden("updates to driverName are forbidden.");
      }
      if (!object.field("parameters").object().equals(before.field("parameters").object())) {
        object.field("parameters").reportForbidden("updates to parameters are forbidden.");
      }
      validateCreate(object);
    }
  }
}

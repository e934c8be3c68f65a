package io.binnacle.apis.core.volume;

import static io.binnacle.apimachinery.table.PrintedObject.UNSET;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.MissingFields.isZero;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.defaults.MissingFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.AnnotationWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.apis.warning.NodeLabelWarnings;
import io.binnacle.apis.warning.VolumeSourceWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind PersistentVolume of `v1`.
public final class PersistentVolumeKind {
  private PersistentVolumeKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("v1", "PersistentVolume", "persistentvolumes")
        .shortNames("pv")
        .statusSubresource()
        .traits(KindTraits.plain().withStatus().withDeletedObjectReturned())
        .strategy(PersistentVolumeStrategy::new)
        .defaults(
            constant("core.v1.ISCSIPersistentVolumeSource", "iscsiInterface", "default"),
            constant("core.v1.RBDPersistentVolumeSource", "pool", "rbd"),
            constant("core.v1.RBDPersistentVolumeSource", "user", "admin"),
            constant("core.v1.RBDPersistentVolumeSource", "keyring", "/etc/ceph/keyring"),
            constant("core.v1.ScaleIOPersistentVolumeSource", "storageMode", "ThinProvisioned"),
            constant("core.v1.ScaleIOPersistentVolumeSource", "fsType", "xfs"),
            constant("core.v1.PersistentVolumeStatus", "phase", "Pending"),
            computed(
                "core.v1.PersistentVolume", PersistentVolumeKind::withPersistentVolumeDefaults))
        .metadataChecks("", AS_NEW, AS_NEW)
        .rules(new PersistentVolumeRules())
        .warnings(KindWarnings.onCreateAndUpdate(PersistentVolumeKind::checkPersistentVolume))
        .table(PersistentVolumeKind.class, PersistentVolumeKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    String claim =
        o.has("spec", "claimRef")
            ? o.text("spec", "claimRef", "namespace") + "/" + o.text("spec", "claimRef", "name")
            : "";
    return row(
        o.name(),
        o.scalarOr("0", "spec", "capacity", "storage"),
        VolumeCells.accessModes(o.texts("spec", "accessModes")),
        o.text("spec", "persistentVolumeReclaimPolicy"),
        o.isBeingDeleted() ? "Terminating" : o.text("status", "phase"),
        claim,
        VolumeCells.storageClassName(o),
        o.textOr(UNSET, "spec", "volumeAttributesClassName"),
        o.text("status", "reason"),
        o.age(),
        o.textOr(UNSET, "spec", "volumeMode"));
  }

  private static void checkPersistentVolume(ValidatedField volume, WarningList warnings) {
    ValidatedField annotations = volume.field("metadata", "annotations");
    AnnotationWarnings.checkDeprecatedAnnotation(
        annotations,
        AnnotationWarnings.BETA_CLASS_ANNOTATION,
        "deprecated since v1.8; use \"storageClassName\" attribute instead",
        warnings);
    AnnotationWarnings.checkDeprecatedAnnotation(
        annotations,
        "volume.beta.kubernetes.io/mount-options",
        "deprecated since v1.31; use \"mountOptions\" attribute instead",
        warnings);
    ValidatedField spec = volume.field("spec");
    ValidatedField policy = spec.field("persistentVolumeReclaimPolicy");
    if (policy.is("Recycle")) {
      warnings.add(
          policy.path()
              + ": The Recycle reclaim policy is deprecated. Instead, the recommended approach is"
              + " to use dynamic provisioning.");
    }
    for (ValidatedField term :
        spec.field("nodeAffinity", "required", "nodeSelectorTerms").items()) {
      NodeLabelWarnings.checkKeys(term, warnings);
    }
    VolumeSourceWarnings.check(
        spec,
        warnings,
        "cephfs",
        "photonPersistentDisk",
        "scaleIO",
        "storageos",
        "glusterfs",
        "rbd");
  }

  /// Sets defaults in the specification of a PersistentVolume. The specifications of volumes in
  /// VolumeAttachments have the same type, but not these defaults.
  private static ObjectValue withPersistentVolumeDefaults(ObjectValue volume) {
    ObjectValue spec = volume.object("spec").orElse(ObjectValue.empty());
    if (isZero(spec, "persistentVolumeReclaimPolicy")) {
      spec = spec.with("persistentVolumeReclaimPolicy", Value.of("Retain"));
    }
    spec = MissingFields.add(spec, "volumeMode", Value.of("Filesystem"));
    return volume.with("spec", spec);
  }
}

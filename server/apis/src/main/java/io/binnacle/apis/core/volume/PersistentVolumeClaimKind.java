package io.binnacle.apis.core.volume;

import static io.binnacle.apimachinery.table.PrintedObject.UNSET;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.AnnotationWarnings;
import io.binnacle.apis.warning.FractionalByteWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind PersistentVolumeClaim of `v1`.
public final class PersistentVolumeClaimKind {
  private PersistentVolumeClaimKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("v1", "PersistentVolumeClaim", "persistentvolumeclaims")
        .shortNames("pvc")
        .statusSubresource()
        .traits(KindTraits.plain().withStatus().withDeletedObjectReturned())
        .strategy(PersistentVolumeClaimStrategy::new)
        .defaults(
            constant("core.v1.PersistentVolumeClaimSpec", "volumeMode", "Filesystem"),
            constant("core.v1.PersistentVolumeClaimStatus", "phase", "Pending"))
        .gatedFields(GatedFields.of("CSIVolumeHealth", "status.healthStatus"))
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .when(
            !VersionChange.SINGLE_UPDATE_VALIDATION.isIn(features),
            kind -> kind.metadataChecks("", AS_NEW, AS_CHANGED, AS_NEW))
        .rules(new PersistentVolumeClaimRules())
        .warnings(KindWarnings.onCreateAndUpdate(PersistentVolumeClaimKind::checkClaim))
        .table(PersistentVolumeClaimKind.class, PersistentVolumeClaimKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    boolean bound = !o.text("spec", "volumeName").isEmpty();
    return row(
        o.name(),
        o.isBeingDeleted() ? "Terminating" : o.text("status", "phase"),
        o.text("spec", "volumeName"),
        bound ? o.scalarOr("0", "status", "capacity", "storage") : "",
        bound ? VolumeCells.accessModes(o.texts("status", "accessModes")) : "",
        VolumeCells.storageClassName(o),
        o.textOr(UNSET, "spec", "volumeAttributesClassName"),
        o.age(),
        o.textOr(UNSET, "spec", "volumeMode"));
  }

  private static void checkClaim(ValidatedField claim, WarningList warnings) {
    AnnotationWarnings.checkDeprecatedAnnotation(
        claim.field("metadata", "annotations"),
        AnnotationWarnings.BETA_CLASS_ANNOTATION,
        "deprecated since v1.8; use \"storageClassName\" attribute instead",
        warnings);
    FractionalByteWarnings.checkClaim(claim.field("spec"), warnings);
  }
}

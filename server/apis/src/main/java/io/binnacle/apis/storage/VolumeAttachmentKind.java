package io.binnacle.apis.storage;

import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.apimachinery.version.VersionChange;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind VolumeAttachment of `storage.k8s.io/v1`.
public final class VolumeAttachmentKind {
  private VolumeAttachmentKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped(
            "storage.k8s.io/v1", "VolumeAttachment", "volumeattachments")
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY)
                .withResourceVersionRequired()
                .withDeletedObjectReturned())
        .metadataChecks("", AS_NEW)
        .metadataChecks("status", AS_NEW)
        .when(
            !VersionChange.SINGLE_UPDATE_VALIDATION.isIn(features),
            kind ->
                kind.metadataChecks("", AS_NEW, AS_NEW).metadataChecks("status", AS_NEW, AS_NEW))
        .gatedFields(
            GatedFields.of(
                FeatureGate.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT, "status.attachError.errorCode"),
            GatedFields.of(
                FeatureGate.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT, "status.detachError.errorCode"))
        .rules(new VolumeAttachmentRules())
        .table(VolumeAttachmentKind.class, VolumeAttachmentKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.text("spec", "attacher"),
        o.text("spec", "source", "persistentVolumeName"),
        o.text("spec", "nodeName"),
        o.flag("status", "attached"),
        o.age());
  }
}

package io.binnacle.apis.storage;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind CSINode of `storage.k8s.io/v1`.
public final class CsiNodeKind {
  private CsiNodeKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    KindTraits traits =
        KindTraits.plain().withResourceVersionRequired().withDeletedObjectReturned();
    return KindDefinition.clusterScoped("storage.k8s.io/v1", "CSINode", "csinodes")
        .traits(traits)
        .when(
            VersionChange.CSI_NODE_STATUS.isIn(features),
            kind ->
                kind.statusSubresource()
                    .traits(traits.withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY)))
        .gatedFields(
            GatedFields.of("CSIVolumeHealth", "status.storageHealth"),
            GatedFields.of("CSIControllerGetNodeInfo", "spec.driverRegistrations"))
        .metadataChecks("", AS_NEW)
        .when(
            !VersionChange.SINGLE_CSI_NODE_VALIDATION.isIn(features),
            kind -> kind.metadataChecks("", AS_NEW, AS_NEW))
        .rules(new CsiNodeRules())
        .table(CsiNodeKind.class, o -> row(o.name(), o.count("spec", "drivers"), o.age()));
  }
}

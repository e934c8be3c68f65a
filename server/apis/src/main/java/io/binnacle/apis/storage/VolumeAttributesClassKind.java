package io.binnacle.apis.storage;

import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.apimachinery.version.VersionChange;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind VolumeAttributesClass of `storage.k8s.io/v1`.
public final class VolumeAttributesClassKind {
  private VolumeAttributesClassKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped(
            "storage.k8s.io/v1", "VolumeAttributesClass", "volumeattributesclasses")
        .shortNames("vac")
        .traits(KindTraits.plain().withDeletedObjectReturned())
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .when(
            !VersionChange.SINGLE_UPDATE_VALIDATION.isIn(features),
            kind -> kind.metadataChecks("", AS_NEW, AS_CHANGED, AS_NEW))
        .rules(new VolumeAttributesClassRules())
        .table(VolumeAttributesClassKind.class, o -> row(o.name(), o.text("driverName"), o.age()));
  }
}

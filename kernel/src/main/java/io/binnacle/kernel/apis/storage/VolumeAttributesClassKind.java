package io.binnacle.kernel.apis.storage;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.table.PrintedObject.row;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.validation.storage.VolumeAttributesClassRules;

/// The kind VolumeAttributesClass of `storage.k8s.io/v1`.
public final class VolumeAttributesClassKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.clusterScoped(
              "storage.k8s.io/v1", "VolumeAttributesClass", "volumeattributesclasses")
          .shortNames("vac")
          .traits(KindTraits.plain().withDeletedObjectReturned())
          .metadataChecks("", AS_CHANGED, AS_NEW)
          .rules(new VolumeAttributesClassRules())
          .table(VolumeAttributesClassKind.class, o -> row(o.name(), o.text("driverName"), o.age()))
          .build();

  private VolumeAttributesClassKind() {}
}

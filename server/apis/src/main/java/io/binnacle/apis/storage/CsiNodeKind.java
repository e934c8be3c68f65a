package io.binnacle.apis.storage;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind CSINode of `storage.k8s.io/v1`.
public final class CsiNodeKind {
  private CsiNodeKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("storage.k8s.io/v1", "CSINode", "csinodes")
        .when(features.version().isAtLeast(1, 37), KindBuilder::statusSubresource)
        .traits(KindTraits.plain().withResourceVersionRequired().withDeletedObjectReturned())
        .metadataChecks("", AS_NEW)
        .rules(new CsiNodeRules())
        .table(CsiNodeKind.class, o -> row(o.name(), o.count("spec", "drivers"), o.age()));
  }
}

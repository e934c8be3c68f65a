package io.binnacle.apis.storage;

import static io.binnacle.apimachinery.table.PrintedObject.UNSET;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.apis.warning.NodeLabelWarnings;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind CSIStorageCapacity of `storage.k8s.io/v1`.
public final class CsiStorageCapacityKind {
  private CsiStorageCapacityKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced(
            "storage.k8s.io/v1", "CSIStorageCapacity", "csistoragecapacities")
        .traits(KindTraits.plain().withResourceVersionRequired())
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .rules(new CsiStorageCapacityRules())
        .warnings(
            KindWarnings.onCreateAndUpdate(
                (object, warnings) ->
                    NodeLabelWarnings.checkSelector(object.field("nodeTopology"), warnings)))
        .table(
            CsiStorageCapacityKind.class,
            o -> row(o.name(), o.text("storageClassName"), o.scalarOr(UNSET, "capacity")));
  }
}

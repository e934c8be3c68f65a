package io.binnacle.kernel.apis.storage;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.table.PrintedObject.UNSET;
import static io.binnacle.kernel.table.PrintedObject.row;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.validation.storage.CsiStorageCapacityRules;
import io.binnacle.kernel.warning.KindWarnings;
import io.binnacle.kernel.warning.NodeLabelWarnings;

/// The kind CSIStorageCapacity of `storage.k8s.io/v1`.
public final class CsiStorageCapacityKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.namespaced("storage.k8s.io/v1", "CSIStorageCapacity", "csistoragecapacities")
          .traits(KindTraits.plain().withResourceVersionRequired())
          .metadataChecks("", AS_NEW, AS_CHANGED)
          .rules(new CsiStorageCapacityRules())
          .warnings(
              KindWarnings.onCreateAndUpdate(
                  (object, warnings) ->
                      NodeLabelWarnings.checkSelector(object.field("nodeTopology"), warnings)))
          .table(
              CsiStorageCapacityKind.class,
              o -> row(o.name(), o.text("storageClassName"), o.scalarOr(UNSET, "capacity")))
          .build();

  private CsiStorageCapacityKind() {}
}

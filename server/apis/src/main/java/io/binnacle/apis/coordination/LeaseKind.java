package io.binnacle.apis.coordination;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind Lease of `coordination.k8s.io/v1`.
public final class LeaseKind {
  private LeaseKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("coordination.k8s.io/v1", "Lease", "leases")
        .traits(KindTraits.plain().withCreateOnUpdate().withResourceVersionRequired())
        .strategy(LeaseStrategy::new)
        .allowUnqualifiedFinalizers()
        .rules(new LeaseRules())
        .table(LeaseKind.class, LeaseKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(o.name(), o.text("spec", "holderIdentity"), o.age());
  }
}

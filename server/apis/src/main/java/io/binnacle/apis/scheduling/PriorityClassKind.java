package io.binnacle.apis.scheduling;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind PriorityClass of `scheduling.k8s.io/v1`.
public final class PriorityClassKind {
  private PriorityClassKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("scheduling.k8s.io/v1", "PriorityClass", "priorityclasses")
        .shortNames("pc")
        // The generation stays 1.
        .traits(KindTraits.plain().withGeneration())
        .defaults(
            constant("scheduling.v1.PriorityClass", "preemptionPolicy", "PreemptLowerPriority"))
        .rules(new PriorityClassRules())
        .table(PriorityClassKind.class, PriorityClassKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(), o.number("value"), o.flag("globalDefault"), o.age(), o.text("preemptionPolicy"));
  }
}

package io.binnacle.apis.flowcontrol;

import static io.binnacle.apimachinery.table.PrintedObject.NONE;
import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind PriorityLevelConfiguration of `flowcontrol.apiserver.k8s.io/v1`.
public final class PriorityLevelConfigurationKind {
  private PriorityLevelConfigurationKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "flowcontrol.apiserver.k8s.io/v1",
            "PriorityLevelConfiguration",
            "prioritylevelconfigurations")
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.NONE)
                .withGeneration("spec"))
        .defaults(
            constant(
                "flowcontrol.v1.LimitedPriorityLevelConfiguration", "nominalConcurrencyShares", 30),
            constant("flowcontrol.v1.LimitedPriorityLevelConfiguration", "lendablePercent", 0),
            constant(
                "flowcontrol.v1.ExemptPriorityLevelConfiguration", "nominalConcurrencyShares", 0),
            constant("flowcontrol.v1.ExemptPriorityLevelConfiguration", "lendablePercent", 0),
            constant("flowcontrol.v1.QueuingConfiguration", "queues", 64),
            constant("flowcontrol.v1.QueuingConfiguration", "handSize", 8),
            constant("flowcontrol.v1.QueuingConfiguration", "queueLengthLimit", 50))
        .metadataChecks("", AS_NEW)
        .rules(new PriorityLevelRules())
        .table(PriorityLevelConfigurationKind.class, PriorityLevelConfigurationKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.text("spec", "type"),
        numberOrNone(o, "spec", "limited", "nominalConcurrencyShares"),
        numberOrNone(o, "spec", "limited", "limitResponse", "queuing", "queues"),
        numberOrNone(o, "spec", "limited", "limitResponse", "queuing", "handSize"),
        numberOrNone(o, "spec", "limited", "limitResponse", "queuing", "queueLengthLimit"),
        o.age());
  }

  private static Value numberOrNone(PrintedObject o, String... path) {
    return o.object().at(path).orElse(Value.of(NONE));
  }
}

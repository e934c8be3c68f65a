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

/// The kind FlowSchema of `flowcontrol.apiserver.k8s.io/v1`.
public final class FlowSchemaKind {
  private FlowSchemaKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "flowcontrol.apiserver.k8s.io/v1", "FlowSchema", "flowschemas")
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.NONE)
                .withGeneration("spec"))
        .defaults(constant("flowcontrol.v1.FlowSchemaSpec", "matchingPrecedence", 1000))
        .metadataChecks("", AS_NEW)
        .rules(new FlowSchemaRules())
        .table(FlowSchemaKind.class, FlowSchemaKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.text("spec", "priorityLevelConfiguration", "name"),
        o.number("spec", "matchingPrecedence"),
        o.textOr(NONE, "spec", "distinguisherMethod", "type"),
        o.age(),
        o.condition("Dangling").orElse("?"));
  }
}

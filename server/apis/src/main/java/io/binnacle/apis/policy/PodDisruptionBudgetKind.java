package io.binnacle.apis.policy;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind PodDisruptionBudget of `policy/v1`.
public final class PodDisruptionBudgetKind {
  private PodDisruptionBudgetKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("policy/v1", "PodDisruptionBudget", "poddisruptionbudgets")
        .shortNames("pdb")
        .statusSubresource()
        .traits(
            KindTraits.plain().withStatus().withGeneration("spec").withResourceVersionRequired())
        .when(
            VersionChange.PDB_RESERVED_LABEL_DROPPED.isIn(features),
            budget -> budget.strategy(DisruptionBudgetStrategy::new))
        .nameRule(ObjectNameRule.CHECKED_LAST)
        .allowUnqualifiedFinalizers()
        .metadataChecks("")
        .metadataChecks("status")
        .rules(new DisruptionBudgetRules())
        .table(PodDisruptionBudgetKind.class, PodDisruptionBudgetKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.scalarOr("N/A", "spec", "minAvailable"),
        o.scalarOr("N/A", "spec", "maxUnavailable"),
        o.number("status", "disruptionsAllowed"),
        o.age());
  }
}

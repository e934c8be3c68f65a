package io.binnacle.apis.apps;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.WorkloadCells;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind DaemonSet of `apps/v1`.
public final class DaemonSetKind {
  private DaemonSetKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("apps/v1", "DaemonSet", "daemonsets")
        .shortNames("ds")
        .categories("all")
        .statusSubresource()
        .traits(KindTraits.plain().withStatus().withGeneration("spec"))
        .strategy(DaemonSetStrategy::new)
        .defaults(
            constant("apps.v1.DaemonSetSpec", "revisionHistoryLimit", 10),
            computed(
                "apps.v1.DaemonSetUpdateStrategy",
                strategy ->
                    RollingUpdateDefaults.withRollingUpdate(
                        strategy,
                        ObjectValue.builder().put("maxUnavailable", 1).put("maxSurge", 0).build())))
        .gatedFields(GatedPodFields.at("spec.template.spec"))
        .rules(new DaemonSetRules())
        .warnings(
            new WorkloadWarnings(
                /* namesPods= */ false, /* checksOldTemplate= */ false, List.of("spec")))
        .table(DaemonSetKind.class, DaemonSetKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.number("status", "desiredNumberScheduled"),
        o.number("status", "currentNumberScheduled"),
        o.number("status", "numberReady"),
        o.number("status", "updatedNumberScheduled"),
        o.number("status", "numberAvailable"),
        o.labels("spec", "template", "spec", "nodeSelector"),
        o.age(),
        WorkloadCells.containerNames(o),
        WorkloadCells.containerImages(o),
        o.selector("spec", "selector"));
  }
}

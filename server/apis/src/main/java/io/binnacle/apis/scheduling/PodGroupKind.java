package io.binnacle.apis.scheduling;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.defaults.TypeDefault;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind PodGroup of `scheduling.k8s.io/v1beta1`.
public final class PodGroupKind {

  private PodGroupKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("scheduling.k8s.io/v1beta1", "PodGroup", "podgroups")
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY)
                .withResourceVersionRequired())
        .defaults(
            TypeDefault.constant(
                "scheduling.v1beta1.PodGroupSpec",
                "disruptionMode",
                ObjectValue.of("single", ObjectValue.empty())))
        .gatedFields(
            GatedFields.of("CompositePodGroup", "spec.parentCompositePodGroupName"),
            GatedFields.of(
                "DRAWorkloadResourceClaims", "spec.resourceClaims", "status.resourceClaimStatuses"),
            GatedFields.of("PodGroupPreemptionPolicy", "spec.preemptionPolicy"),
            GatedFields.of("TopologyAwareWorkloadScheduling", "spec.schedulingConstraints"))
        .rules(new PodGroupRules())
        .table(PodGroupKind.class, PodGroupKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        o.has("spec", "schedulingPolicy", "gang") ? "Gang" : "Basic",
        o.textOr(PrintedObject.NONE, "spec", "workloadRef", "workloadName"),
        status(o),
        o.age());
  }

  private static String status(PrintedObject o) {
    for (ObjectValue condition : o.children("status", "conditions")) {
      if (condition.hasTextAt("DisruptionTarget", "type")) {
        return condition.text("reason").orElse("");
      }
    }
    return o.condition("PodGroupInitiallyScheduled")
        .map(status -> status.equals("True") ? "Scheduled" : "Unschedulable")
        .orElse("Pending");
  }
}

package io.binnacle.apis.scheduling;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;

/// The kind Workload of `scheduling.k8s.io/v1beta1`: the templates from which controllers create
/// PodGroups.
public final class WorkloadKind {
  private static final String TEMPLATES = "spec.podGroupTemplates.*.";

  private WorkloadKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("scheduling.k8s.io/v1beta1", "Workload", "workloads")
        .traits(KindTraits.plain().withResourceVersionRequired())
        .gatedFields(
            GatedFields.of("CompositePodGroup", "spec.compositePodGroupTemplates"),
            GatedFields.of("DRAWorkloadResourceClaims", TEMPLATES + "resourceClaims"),
            GatedFields.of("PodGroupPreemptionPolicy", TEMPLATES + "preemptionPolicy"),
            GatedFields.of("TopologyAwareWorkloadScheduling", TEMPLATES + "schedulingConstraints"))
        .rules(new WorkloadRules())
        .table(WorkloadKind.class, o -> row(o.name(), o.age()));
  }
}

package io.binnacle.apis.apps;

import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.WorkloadCells;
import io.binnacle.kernel.strategy.KindTraits;
import java.util.List;

/// The kind ReplicaSet of `apps/v1`.
public final class ReplicaSetKind {
  private ReplicaSetKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("apps/v1", "ReplicaSet", "replicasets")
        .shortNames("rs")
        .categories("all")
        .scaleSubresource()
        .statusSubresource()
        .traits(KindTraits.plain().withStatus().withGeneration("spec"))
        .defaults(constant("apps.v1.ReplicaSetSpec", "replicas", 1))
        .gatedFields(GatedPodFields.at("spec.template.spec"))
        .gatedFields(
            GatedFields.of(
                FeatureGate.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS,
                "status.terminatingReplicas"))
        .rules(new ReplicaSetRules())
        .warnings(
            new WorkloadWarnings(
                /* namesPods= */ true, /* checksOldTemplate= */ false, List.of("spec")))
        .table(
            ReplicaSetKind.class, o -> WorkloadCells.replicaSet(o, o.selector("spec", "selector")));
  }
}

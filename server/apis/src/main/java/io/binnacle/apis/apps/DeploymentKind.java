package io.binnacle.apis.apps;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.WorkloadCells;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind Deployment of `apps/v1`.
public final class DeploymentKind {
  private DeploymentKind() {}

  public static KindBuilder definition() {
    return KindDefinition.namespaced("apps/v1", "Deployment", "deployments")
        .shortNames("deploy")
        .categories("all")
        .scaleSubresource()
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus(StatusRule.SEPARATE, StatusMetadata.ALL_BUT_LABELS)
                .withGeneration("spec", "metadata.annotations"))
        .defaults(
            constant("apps.v1.DeploymentSpec", "replicas", 1),
            constant("apps.v1.DeploymentSpec", "revisionHistoryLimit", 10),
            constant("apps.v1.DeploymentSpec", "progressDeadlineSeconds", 600),
            computed(
                "apps.v1.DeploymentStrategy",
                strategy ->
                    RollingUpdateDefaults.withRollingUpdate(
                        strategy,
                        ObjectValue.builder()
                            .put("maxUnavailable", "25%")
                            .put("maxSurge", "25%")
                            .build())))
        .gatedFields(GatedPodFields.at("spec.template.spec"))
        .gatedFields(
            GatedFields.of(
                FeatureGate.DEPLOYMENT_REPLICA_SET_TERMINATING_REPLICAS,
                "status.terminatingReplicas"),
            GatedFields.of("WorkloadWithDeployment", "spec.scheduling"))
        .strategy(DeploymentStrategy::new)
        .rules(new DeploymentRules())
        .warnings(
            new WorkloadWarnings(
                /* namesPods= */ true, /* checksOldTemplate= */ false, List.of("spec")))
        .table(DeploymentKind.class, DeploymentKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        WorkloadCells.readyOfDesired(o),
        o.number("status", "updatedReplicas"),
        o.number("status", "availableReplicas"),
        o.age(),
        WorkloadCells.containerNames(o),
        WorkloadCells.containerImages(o),
        o.selector("spec", "selector"));
  }
}

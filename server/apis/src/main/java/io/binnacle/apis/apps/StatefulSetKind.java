package io.binnacle.apis.apps;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.MissingFields.isZero;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.defaults.ListItems;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.printing.WorkloadCells;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind StatefulSet of `apps/v1`.
public final class StatefulSetKind {
  private StatefulSetKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    ObjectValue rollingUpdate =
        FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET.isEnabledIn(features)
            ? ObjectValue.of("maxUnavailable", Value.of(1))
            : ObjectValue.empty();
    return KindDefinition.namespaced("apps/v1", "StatefulSet", "statefulsets")
        .shortNames("sts")
        .categories("all")
        .scaleSubresource()
        .statusSubresource()
        .traits(KindTraits.plain().withStatus().withGeneration("spec"))
        .defaults(
            constant("apps.v1.StatefulSetSpec", "podManagementPolicy", "OrderedReady"),
            constant("apps.v1.StatefulSetSpec", "replicas", 1),
            constant("apps.v1.StatefulSetSpec", "revisionHistoryLimit", 10),
            constant(
                "apps.v1.StatefulSetSpec",
                "persistentVolumeClaimRetentionPolicy",
                ObjectValue.empty()),
            constant(
                "apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy", "whenDeleted", "Retain"),
            constant(
                "apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy", "whenScaled", "Retain"),
            // Unlike in Deployments and DaemonSets, `rollingUpdate` is not added to a strategy
            // that has a type.
            computed(
                "apps.v1.StatefulSetUpdateStrategy",
                strategy ->
                    RollingUpdateDefaults.withRollingUpdateDefaults(
                        strategy, isZero(strategy, "type"), rollingUpdate)),
            constant("apps.v1.RollingUpdateStatefulSetStrategy", "partition", 0),
            computed("apps.v1.StatefulSetSpec", StatefulSetKind::withTypesOfClaimTemplates))
        .gatedFields(GatedPodFields.at("spec.template.spec"))
        .gatedFields(
            GatedFields.of(
                FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET,
                "spec.updateStrategy.rollingUpdate.maxUnavailable"))
        .nameRule(ObjectNameRule.DNS_LABEL)
        .rules(new StatefulSetRules())
        .warnings(
            new WorkloadWarnings(
                /* namesPods= */ false, /* checksOldTemplate= */ false, List.of("spec")))
        .table(StatefulSetKind.class, StatefulSetKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    return row(
        o.name(),
        WorkloadCells.readyOfDesired(o),
        o.age(),
        WorkloadCells.containerNames(o),
        WorkloadCells.containerImages(o));
  }

  /// Sets `kind` and `apiVersion` of `volumeClaimTemplates`.
  private static ObjectValue withTypesOfClaimTemplates(ObjectValue spec) {
    return ListItems.mapObjectsAt(
        spec,
        template ->
            template
                .with("kind", Value.of("PersistentVolumeClaim"))
                .with("apiVersion", Value.of("v1")),
        "volumeClaimTemplates");
  }
}

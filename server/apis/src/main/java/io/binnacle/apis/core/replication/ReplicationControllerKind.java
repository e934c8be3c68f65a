package io.binnacle.apis.core.replication;

import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.GatedPodFields;
import io.binnacle.apis.core.podspec.WorkloadWarnings;
import io.binnacle.apis.kind.DefaultOnReadMark;
import io.binnacle.apis.kind.FieldLabels;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.kind.MetadataRules.Check;
import io.binnacle.apis.printing.WorkloadCells;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.DefaultPropagation;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The kind ReplicationController of `v1`.
public final class ReplicationControllerKind {
  private ReplicationControllerKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("v1", "ReplicationController", "replicationcontrollers")
        .shortNames("rc")
        .categories("all")
        .scaleSubresource()
        .statusSubresource()
        .traits(
            KindTraits.plain()
                .withStatus()
                .withGeneration("spec")
                .withDefaultPropagation(DefaultPropagation.ORPHAN))
        .defaults(
            constant("core.v1.ReplicationControllerSpec", "replicas", 1),
            computed(
                "core.v1.ReplicationController", ReplicationControllerKind::withTemplateLabels))
        .gatedFields(GatedPodFields.at("spec.template.spec"))
        .when(
            VersionChange.DECLARED_NAME_RULES.isIn(features),
            kind -> kind.nameRule(ObjectNameRule.DECLARED_SUBDOMAIN))
        .when(
            !VersionChange.SINGLE_UPDATE_VALIDATION.isIn(features),
            kind -> kind.metadataChecks("", Check.AS_NEW, Check.AS_CHANGED))
        .hidden(new DefaultOnReadMark("metadata", "labels", /* marksNewObjects= */ true))
        .rules(new ReplicationControllerRules())
        .warnings(
            new WorkloadWarnings(
                /* namesPods= */ true,
                /* checksOldTemplate= */ !VersionChange.REPLICATION_WARNINGS_OF_NEW_TEMPLATE.isIn(
                    features),
                List.of("spec")))
        .fieldLabels(FieldLabels.of("metadata.name", "metadata.namespace", "status.replicas"))
        .table(
            ReplicationControllerKind.class,
            o -> WorkloadCells.replicaSet(o, o.labels("spec", "selector")));
  }

  /// Sets a missing selector and missing labels to the labels of the pod template.
  private static ObjectValue withTemplateLabels(ObjectValue controller) {
    Optional<ObjectValue> labels =
        controller.object("spec", "template", "metadata", "labels").filter(l -> !l.isEmpty());
    if (labels.isEmpty()) {
      return controller;
    }
    ObjectValue result = controller;
    if (controller.object("spec", "selector").orElse(ObjectValue.empty()).isEmpty()) {
      result = result.withAt(labels.get(), "spec", "selector");
    }
    if (controller.object("metadata", "labels").orElse(ObjectValue.empty()).isEmpty()) {
      result = result.withAt(labels.get(), "metadata", "labels");
    }
    return result;
  }
}

package io.binnacle.apis.resource;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;

/// The kind ResourceClaimTemplate of `resource.k8s.io/v1`.
public final class ResourceClaimTemplateKind {
  private ResourceClaimTemplateKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced(
            "resource.k8s.io/v1", "ResourceClaimTemplate", "resourceclaimtemplates")
        .traits(KindTraits.plain().withDeletedObjectReturned())
        .strategyWithLookups(
            (traits, cluster) ->
                new ResourceClaimStrategy(
                    traits, cluster, features, List.of("spec", "spec", "devices", "requests")))
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .gatedFields(GatedClaimFields.ofTemplate(features.version()))
        .embeddedJson("spec.spec.devices.config.opaque.parameters")
        .rules(new ResourceClaimTemplateRules())
        .table(ResourceClaimTemplateKind.class, o -> row(o.name(), o.age()));
  }
}

package io.binnacle.kernel.apis.resource;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.table.PrintedObject.row;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.ResourceClaimStrategy;
import io.binnacle.kernel.validation.device.ResourceClaimTemplateRules;
import java.util.List;

/// The kind ResourceClaimTemplate of `resource.k8s.io/v1`.
public final class ResourceClaimTemplateKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.namespaced(
              "resource.k8s.io/v1", "ResourceClaimTemplate", "resourceclaimtemplates")
          .traits(KindTraits.plain().withDeletedObjectReturned())
          .strategyWithLookups(
              (traits, cluster) ->
                  new ResourceClaimStrategy(
                      traits, cluster, List.of("spec", "spec", "devices", "requests")))
          .metadataChecks("", AS_NEW, AS_CHANGED)
          .rules(new ResourceClaimTemplateRules())
          .table(ResourceClaimTemplateKind.class, o -> row(o.name(), o.age()))
          .build();

  private ResourceClaimTemplateKind() {}
}

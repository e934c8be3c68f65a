package io.binnacle.apis.resource;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.GatedFields;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind DeviceClass of `resource.k8s.io/v1`.
public final class DeviceClassKind {
  private DeviceClassKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("resource.k8s.io/v1", "DeviceClass", "deviceclasses")
        .traits(KindTraits.plain().withGeneration("spec").withDeletedObjectReturned())
        .when(
            VersionChange.DECLARED_NAME_RULES.isIn(features),
            kind -> kind.nameRule(ObjectNameRule.DECLARED_SUBDOMAIN))
        .metadataChecks("", AS_NEW, AS_CHANGED)
        .gatedFields(
            GatedFields.of(FeatureGate.DRA_EXTENDED_RESOURCE, "spec.extendedResourceName"),
            GatedFields.of("DRAExtendedResourceCapacity", "spec.extendedResourceRequest"))
        .embeddedJson("spec.config.opaque.parameters")
        .rules(new DeviceClassRules())
        .table(DeviceClassKind.class, o -> row(o.name(), o.age()));
  }
}

package io.binnacle.kernel.apis.resource;

import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.kernel.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.table.PrintedObject.row;

import io.binnacle.kernel.apis.kind.KindDefinition;
import io.binnacle.kernel.metadata.ObjectNameRule;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.validation.device.DeviceClassRules;

/// The kind DeviceClass of `resource.k8s.io/v1`.
public final class DeviceClassKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.clusterScoped("resource.k8s.io/v1", "DeviceClass", "deviceclasses")
          .traits(KindTraits.plain().withGeneration("spec").withDeletedObjectReturned())
          .nameRule(ObjectNameRule.DECLARED_SUBDOMAIN)
          .metadataChecks("", AS_NEW, AS_CHANGED)
          .rules(new DeviceClassRules())
          .table(DeviceClassKind.class, o -> row(o.name(), o.age()))
          .build();

  private DeviceClassKind() {}
}

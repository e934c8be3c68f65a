package io.binnacle.apis.networking;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;

/// The kind ServiceCIDR of `networking.k8s.io/v1`.
public final class ServiceCidrKind {
  private ServiceCidrKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("networking.k8s.io/v1", "ServiceCIDR", "servicecidrs")
        .statusSubresource()
        .traits(KindTraits.plain().withStatus(StatusRule.SEPARATE, StatusMetadata.VERSION_ONLY))
        .rules(IpAddressAndServiceCidrRules.serviceCidrRules())
        .table(
            ServiceCidrKind.class,
            o -> row(o.name(), String.join(",", o.texts("spec", "cidrs")), o.age()));
  }
}

package io.binnacle.apis.networking;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.apply.ResetFields;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.KindTraits.StatusMetadata;
import io.binnacle.kernel.strategy.KindTraits.StatusRule;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind ServiceCIDR of `networking.k8s.io/v1`.
public final class ServiceCidrKind {
  private ServiceCidrKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    StatusRule status =
        FeatureGate.SERVICE_CIDR_STATUS_FIELD_WIPING.isEnabledIn(features)
            ? StatusRule.SEPARATE
            : StatusRule.FREE;
    return KindDefinition.clusterScoped("networking.k8s.io/v1", "ServiceCIDR", "servicecidrs")
        .statusSubresource()
        .traits(KindTraits.plain().withStatus(status, StatusMetadata.VERSION_ONLY))
        .resetFields(
            "status",
            VersionChange.SERVICE_CIDR_RESET_FIELDS.isIn(features)
                ? ResetFields.only("spec", "metadata")
                : ResetFields.NONE)
        .rules(IpAddressAndServiceCidrRules.serviceCidrRules())
        .table(
            ServiceCidrKind.class,
            o -> row(o.name(), String.join(",", o.texts("spec", "cidrs")), o.age()));
  }
}

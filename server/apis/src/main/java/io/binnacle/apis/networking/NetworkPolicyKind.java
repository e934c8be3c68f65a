package io.binnacle.apis.networking;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.MissingFields.isZero;
import static io.binnacle.apis.defaults.TypeDefault.computed;
import static io.binnacle.apis.defaults.TypeDefault.constant;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.kind.MetadataRules.Check;
import io.binnacle.apis.warning.AddressWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// The kind NetworkPolicy of `networking.k8s.io/v1`.
public final class NetworkPolicyKind {
  private NetworkPolicyKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies")
        .shortNames("netpol")
        .traits(KindTraits.plain().withGeneration("spec").withEmptyDistinctFromAbsent())
        .defaults(
            constant("networking.v1.NetworkPolicyPort", "protocol", "TCP"),
            computed("networking.v1.NetworkPolicySpec", NetworkPolicyKind::withPolicyTypes))
        .when(
            !VersionChange.SINGLE_NETWORK_POLICY_VALIDATION.isIn(features),
            policy -> policy.metadataChecks("", Check.AS_NEW, Check.AS_CHANGED))
        .rules(new NetworkPolicyRules())
        .warnings(KindWarnings.onCreateAndUpdate(NetworkPolicyKind::checkNetworkPolicy))
        .table(
            NetworkPolicyKind.class,
            o -> row(o.name(), o.selector("spec", "podSelector"), o.age()));
  }

  private static void checkNetworkPolicy(ValidatedField policy, WarningList warnings) {
    for (ValidatedField block : NetworkPolicyRules.ipBlocks(policy.field("spec"))) {
      AddressWarnings.checkNetwork(block.field("cidr"), warnings);
      block
          .field("except")
          .items()
          .forEach(network -> AddressWarnings.checkNetwork(network, warnings));
    }
  }

  private static ObjectValue withPolicyTypes(ObjectValue spec) {
    if (!isZero(spec, "policyTypes")) {
      return spec;
    }
    return spec.with(
        "policyTypes",
        isZero(spec, "egress")
            ? ListValue.of(Value.of("Ingress"))
            : ListValue.of(Value.of("Ingress"), Value.of("Egress")));
  }
}

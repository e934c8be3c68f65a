package io.binnacle.cluster.migration;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Gives a Service that was last written before Kubernetes 1.20 the fields for dual stack, as
/// kube-apiserver does each time it reads one. Without them it would have no endpoints, and its
/// address would count as free. Pure.
final class ServiceUpgrade {
  static final String IPV4 = "IPv4";
  private static final String IPV6 = "IPv6";

  private ServiceUpgrade() {}

  /// Returns the family of a Service's first address.
  static String family(ObjectValue service) {
    return service.text("spec", "clusterIP").orElse("").contains(":") ? IPV6 : IPV4;
  }

  /// @param primaryFamily that of the cluster's first range of Service addresses
  static ObjectValue withDualStackFields(ObjectValue service, String primaryFamily) {
    ObjectValue spec = service.object("spec").orElse(ObjectValue.empty());
    String address = spec.text("clusterIP").orElse("");
    if (address.isEmpty() || spec.text("type").orElse("").equals("ExternalName")) {
      return service;
    }
    if (spec.items("clusterIPs").isEmpty()) {
      spec = spec.with("clusterIPs", TextLists.of(List.of(address)));
    }
    if (spec.items("ipFamilies").isEmpty()) {
      List<String> families = List.of(family(service));
      if (address.equals("None")) {
        boolean selectsPods = spec.object("selector").filter(each -> !each.isEmpty()).isPresent();
        families =
            selectsPods
                ? List.of(primaryFamily)
                : List.of(primaryFamily, primaryFamily.equals(IPV4) ? IPV6 : IPV4);
      }
      spec =
          spec.with("ipFamilies", TextLists.of(families))
              .with(
                  "ipFamilyPolicy",
                  Value.of(families.size() == 1 ? "SingleStack" : "RequireDualStack"));
    }
    return service.with("spec", spec);
  }
}

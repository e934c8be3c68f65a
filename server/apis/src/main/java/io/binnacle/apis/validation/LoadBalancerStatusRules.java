package io.binnacle.apis.validation;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Set;

/// Validates the load balancer status of a Service, as `ValidateLoadBalancerStatus` of Kubernetes
/// 1.36 does.
public final class LoadBalancerStatusRules {
  private LoadBalancerStatusRules() {}

  public static void check(ValidatedField object, ObjectValue old) {
    ValidatedField entries = object.field("status", "loadBalancer", "ingress");
    if (!object.field("spec", "type").is("LoadBalancer") && entries.size() > 0) {
      entries.reportForbidden("may only be used when `spec.type` is 'LoadBalancer'");
      return;
    }
    Set<String> stored = storedAddresses(old);
    for (ValidatedField entry : entries.items()) {
      ValidatedField address = entry.field("ip");
      if (!address.isEmpty()) {
        AddressRules.checkLegacyIp(address, stored);
      }
      checkMode(entry.field("ipMode"), address);
      checkHostname(entry.field("hostname"));
    }
  }

  /// Returns the load balancer addresses in a stored status.
  public static Set<String> storedAddresses(ObjectValue old) {
    return old.items("status", "loadBalancer", "ingress").stream()
        .map((Value entry) -> entry instanceof ObjectValue o ? o.text("ip").orElse("") : "")
        .filter(address -> !address.isEmpty())
        .collect(HashTables.toSet());
  }

  private static void checkMode(ValidatedField mode, ValidatedField address) {
    if (!mode.isPresent()) {
      if (!address.isEmpty()) {
        mode.reportRequired("must be specified when `ip` is set");
      }
    } else if (address.isEmpty()) {
      mode.reportForbidden("may not be specified when `ip` is not set");
    } else {
      mode.requireOneOf(List.of("Proxy", "VIP"));
    }
  }

  /// Validates the host name of a load balancer.
  public static void checkHostname(ValidatedField hostname) {
    if (hostname.isEmpty()) {
      return;
    }
    hostname.check(NameRules::dnsSubdomain);
    if (IpAddress.parse(hostname.text()).isPresent()) {
      hostname.reportInvalid("must be a DNS name, not an IP address");
    }
  }
}

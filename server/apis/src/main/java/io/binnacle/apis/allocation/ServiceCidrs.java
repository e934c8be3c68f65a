package io.binnacle.apis.allocation;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import java.util.List;
import java.util.Optional;

/// Reads fields of ServiceCIDRs. Pure.
public final class ServiceCidrs {
  /// The name of the ServiceCIDR with the ranges of `--service-cluster-ip-range`.
  public static final String DEFAULT_NAME = "kubernetes";

  private static final int MIN_IPV6_PREFIX_LENGTH = 64;

  private ServiceCidrs() {}

  /// The ranges from which Services can get addresses; without IPv6 networks larger than a /64, as
  /// in kube-apiserver.
  public static List<ServiceIpRange> ranges(ObjectValue serviceCidr) {
    return networks(serviceCidr).stream()
        .filter(n -> n.address().isIpv4() || n.prefixLength() >= MIN_IPV6_PREFIX_LENGTH)
        .map(ServiceIpRange::new)
        .toList();
  }

  public static List<Cidr> networks(ObjectValue serviceCidr) {
    return serviceCidr.texts("spec", "cidrs").stream()
        .flatMap(text -> Cidr.parse(text).stream())
        .toList();
  }

  public static boolean isBeingDeleted(ObjectValue serviceCidr) {
    return serviceCidr.text("metadata", "deletionTimestamp").isPresent();
  }

  /// Whether Services may get addresses from a ServiceCIDR. A ServiceCIDR without the condition
  /// `Ready` is treated as ready, so that it can be used before the controller has seen it.
  public static boolean isReady(ObjectValue serviceCidr) {
    return !isBeingDeleted(serviceCidr)
        && readyCondition(serviceCidr)
            .map(condition -> condition.get("status").equals(Optional.of(new TextValue("True"))))
            .orElse(true);
  }

  /// Returns the condition `Ready` of a ServiceCIDR.
  public static Optional<ObjectValue> readyCondition(ObjectValue serviceCidr) {
    return serviceCidr.objects("status", "conditions").stream()
        .filter(condition -> condition.hasTextAt("Ready", "type"))
        .findFirst();
  }
}

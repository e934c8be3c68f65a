package io.binnacle.apis.networking;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apis.allocation.ServiceAllocations;
import io.binnacle.apis.allocation.ServiceCidrs;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Checks whether the other ServiceCIDRs still cover the addresses of one that is being deleted.
/// Pure.
///
/// @param lost the ranges of the deleted ServiceCIDR that no other one contains
/// @param others the ranges of the other ServiceCIDRs, without those that are being deleted
record ServiceCidrCoverage(List<ServiceIpRange> lost, List<ServiceIpRange> others) {

  static ServiceCidrCoverage afterDeletionOf(ObjectValue deleted, List<ObjectValue> all) {
    Optional<String> name = deleted.text("metadata", "name");
    List<Cidr> others =
        all.stream()
            .filter(cidr -> !ServiceCidrs.isBeingDeleted(cidr))
            .filter(cidr -> !cidr.text("metadata", "name").equals(name))
            .flatMap(cidr -> ServiceCidrs.networks(cidr).stream())
            .toList();
    return new ServiceCidrCoverage(
        ServiceCidrs.networks(deleted).stream()
            .filter(network -> others.stream().noneMatch(other -> other.contains(network)))
            .map(ServiceIpRange::new)
            .toList(),
        others.stream().map(ServiceIpRange::new).toList());
  }

  /// Whether the other ServiceCIDRs contain all ranges of the deleted one.
  boolean isComplete() {
    return lost.isEmpty();
  }

  /// Whether one of the addresses of Services would be in no ServiceCIDR after the deletion.
  boolean leavesOutAny(List<ObjectValue> ipAddresses) {
    return ipAddresses.stream()
        .filter(ServiceAllocations::isManaged)
        .flatMap(object -> IpAddress.parse(object.text("metadata", "name").orElse("")).stream())
        .anyMatch(address -> anyContains(lost, address) && !anyContains(others, address));
  }

  private static boolean anyContains(List<ServiceIpRange> ranges, IpAddress address) {
    return ranges.stream().anyMatch(range -> range.contains(address));
  }
}

package io.binnacle.controllers.nodeipam;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.spi.Default;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The settings, named as kube-controller-manager's flags.
///
/// @param allocateNodeCidrs whether to allocate Pod CIDRs to nodes
/// @param clusterCidr the IP range for Pods; for dual-stack, two comma-separated ranges
/// @param serviceClusterIpRange the IP range for Services, which is excluded from allocation
/// @param nodeCidrMaskSize the prefix length of a node's range; defaults to 24 for IPv4 and 64 for
///   IPv6
/// @param nodeCidrMaskSizeIpv4 the IPv4 prefix length in a dual-stack cluster
/// @param nodeCidrMaskSizeIpv6 the IPv6 prefix length in a dual-stack cluster
public record NodeIpamSettings(
    @Default("false") boolean allocateNodeCidrs,
    @Default("") String clusterCidr,
    @Default("") String serviceClusterIpRange,
    Optional<Integer> nodeCidrMaskSize,
    Optional<Integer> nodeCidrMaskSizeIpv4,
    Optional<Integer> nodeCidrMaskSizeIpv6) {
  private static final int DEFAULT_IPV4 = 24;
  private static final int DEFAULT_IPV6 = 64;

  /// How many bits longer than the network's prefix that of its subnets may be. More subnets would
  /// take too much memory.
  private static final int MAX_SUBNET_BITS = 16;

  public NodeIpamSettings {
    if (allocateNodeCidrs) {
      check(parse(clusterCidr), nodeCidrMaskSize, nodeCidrMaskSizeIpv4, nodeCidrMaskSizeIpv6);
      parse(serviceClusterIpRange);
    }
  }

  private static List<Cidr> parse(String ranges) {
    List<Cidr> parsed = new ArrayList<>();
    for (String range : ranges.split(",", -1)) {
      if (!range.isBlank()) {
        parsed.add(
            Cidr.parse(range.strip())
                .orElseThrow(
                    () -> new IllegalArgumentException("\"" + range + "\" is not a CIDR")));
      }
    }
    return parsed;
  }

  private static void check(
      List<Cidr> networks, Optional<Integer> size, Optional<Integer> ipv4, Optional<Integer> ipv6) {
    if (networks.isEmpty()) {
      throw new IllegalArgumentException("cluster-cidr is required with allocate-node-cidrs");
    }
    if (networks.size() > 2
        || (networks.size() == 2
            && networks.get(0).address().isIpv4() == networks.get(1).address().isIpv4())) {
      throw new IllegalArgumentException(
          "cluster-cidr must be a single CIDR, or one IPv4 and one IPv6 CIDR");
    }
    if (size.isPresent() && (networks.size() == 2 || ipv4.isPresent() || ipv6.isPresent())) {
      throw new IllegalArgumentException(
          "node-cidr-mask-size is only for single-stack clusters and cannot be used with"
              + " node-cidr-mask-size-ipv4 and node-cidr-mask-size-ipv6");
    }
    for (Cidr network : networks) {
      int prefix = prefix(network, size, ipv4, ipv6);
      if (prefix < network.prefixLength()
          || prefix > network.address().bitLength()
          || prefix - network.prefixLength() > MAX_SUBNET_BITS) {
        throw new IllegalArgumentException(
            "the network "
                + network
                + " cannot be divided into ranges with a prefix of "
                + prefix
                + " bits: the node mask size must be at least the network's prefix length, and at"
                + " most "
                + MAX_SUBNET_BITS
                + " bits longer");
      }
    }
  }

  private static int prefix(
      Cidr network, Optional<Integer> size, Optional<Integer> ipv4, Optional<Integer> ipv6) {
    boolean isIpv4 = network.address().isIpv4();
    return size.or(() -> isIpv4 ? ipv4 : ipv6).orElse(isIpv4 ? DEFAULT_IPV4 : DEFAULT_IPV6);
  }

  /// Returns the free ranges of each network.
  List<SubnetPool> pools() {
    List<Cidr> services = parse(serviceClusterIpRange);
    List<SubnetPool> pools = new ArrayList<>();
    for (Cidr network : parse(clusterCidr)) {
      SubnetPool pool =
          new SubnetPool(
              network,
              prefix(network, nodeCidrMaskSize, nodeCidrMaskSizeIpv4, nodeCidrMaskSizeIpv6));
      services.forEach(range -> pool.mark(range, /* isUsed= */ true));
      pools.add(pool);
    }
    return pools;
  }
}

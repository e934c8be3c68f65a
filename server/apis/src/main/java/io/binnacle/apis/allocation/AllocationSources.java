package io.binnacle.apis.allocation;

import java.util.List;
import java.util.random.RandomGenerator;

/// The data from which free IP addresses and node ports for Services are chosen.
///
/// @param families the IP families of `--service-cluster-ip-range`, the default one first
/// @param ranges the ranges of addresses
/// @param nodePorts the range of node ports
/// @param existing looks up existing allocations
/// @param random chooses among free addresses and ports
public record AllocationSources(
    List<IpFamily> families,
    ServiceIpRanges ranges,
    NodePortRange nodePorts,
    AllocationLookup existing,
    RandomGenerator random) {
  public AllocationSources {
    families = List.copyOf(families);
  }
}

package io.binnacle.apis.kind;

import io.binnacle.apis.allocation.AllocationSources;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.apis.allocation.ServiceIpRange;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/// Lookups in a cluster without objects, in which everything is allowed.
public final class TestClusterLookups {
  private TestClusterLookups() {}

  public static ClusterLookups empty() {
    return of(
        new AllocationSources(
            List.of(IpFamily.IPV4),
            _ -> List.of(ServiceIpRange.parse("10.96.0.0/16")),
            NodePortRange.DEFAULT,
            (_, _) -> false,
            new Random(1)));
  }

  public static ClusterLookups of(AllocationSources allocations) {
    return new ClusterLookups(
        allocations, _ -> true, _ -> Optional.empty(), (_, _) -> Optional.empty());
  }
}

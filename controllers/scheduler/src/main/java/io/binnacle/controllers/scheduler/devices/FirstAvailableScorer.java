package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import java.util.List;

/// Prefers the nodes on which claims get the earlier entries of their `firstAvailable`.
record FirstAvailableScorer(DeviceFilter filter) implements NodeScorer {
  @Override
  public long score(NodeInfo node) {
    return filter.allocate(node.node()).orElse(List.of()).stream()
        .mapToLong(ClaimAllocation::score)
        .sum();
  }

  @Override
  public void normalize(long[] scores) {
    NodeScorer.scale(scores);
  }
}

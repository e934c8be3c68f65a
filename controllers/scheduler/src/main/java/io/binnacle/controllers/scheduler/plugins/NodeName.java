package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import java.util.Optional;

/// Keeps pods on the node that their specification names.
public final class NodeName implements SchedulingPlugin {
  private static final Optional<Rejection> OTHER =
      Optional.of(Rejection.unresolvable("node(s) didn't match the requested node name"));

  @Override
  public String name() {
    return "NodeName";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    return pod.node().isEmpty()
        ? PreFilterResult.skip()
        : PreFilterResult.filter(node -> node.name().equals(pod.node()) ? Optional.empty() : OTHER);
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return change instanceof ClusterChange.OfNode(var before, var after)
        && before.isEmpty()
        && after.filter(node -> node.name().equals(pod.node())).isPresent();
  }
}

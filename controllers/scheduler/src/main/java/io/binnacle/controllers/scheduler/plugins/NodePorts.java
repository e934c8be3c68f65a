package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.pod.HostPort;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import java.util.List;
import java.util.Optional;

/// Excludes nodes on which other pods use the host ports that a pod needs.
public final class NodePorts implements SchedulingPlugin {
  private static final Optional<Rejection> TAKEN =
      Optional.of(
          Rejection.resolvable("node(s) didn't have free ports for the requested pod ports"));

  @Override
  public String name() {
    return "NodePorts";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    return pod.ports().isEmpty()
        ? PreFilterResult.skip()
        : PreFilterResult.filter(new FreePorts(pod.ports()));
  }

  private record FreePorts(List<HostPort> ports) implements NodeFilter.Local {
    @Override
    public Optional<Rejection> check(NodeInfo node) {
      return node.pods().stream().anyMatch(other -> conflict(ports, other))
          ? TAKEN
          : Optional.empty();
    }
  }

  private static boolean conflict(List<HostPort> ports, PodInfo other) {
    for (HostPort taken : other.ports()) {
      if (ports.stream().anyMatch(taken::conflictsWith)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) -> before.isEmpty() && after.isPresent();
      case ClusterChange.OfPod changed ->
          changed.isRemoval()
              && changed.before().filter(old -> conflict(pod.ports(), old)).isPresent();
      case ClusterChange.OfObject _ -> false;
    };
  }
}

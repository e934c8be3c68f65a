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
import java.util.stream.Stream;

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
      return conflict(ports, node.pods().stream()) ? TAKEN : Optional.empty();
    }
  }

  private static boolean conflict(List<HostPort> ports, Stream<PodInfo> others) {
    return others
        .flatMap(other -> other.ports().stream())
        .anyMatch(HostPort.conflictsWithAny(ports));
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) -> before.isEmpty() && after.isPresent();
      case ClusterChange.OfPod changed ->
          changed.isRemoval() && conflict(pod.ports(), changed.before().stream());
      case ClusterChange.OfObject _ -> false;
    };
  }
}

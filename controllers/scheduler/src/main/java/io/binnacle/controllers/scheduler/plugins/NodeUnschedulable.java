package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.kinds.pod.Taint;
import java.util.Optional;

/// Excludes cordoned nodes.
public final class NodeUnschedulable implements SchedulingPlugin {
  private static final Taint CORDONED =
      new Taint("node.kubernetes.io/unschedulable", "", Taint.NO_SCHEDULE);
  private static final Optional<Rejection> UNSCHEDULABLE =
      Optional.of(Rejection.unresolvable("node(s) were unschedulable"));

  @Override
  public String name() {
    return "NodeUnschedulable";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    return TaintToleration.isTolerated(pod.tolerations(), CORDONED)
        ? PreFilterResult.skip()
        : PreFilterResult.filter(new Uncordoned());
  }

  private record Uncordoned() implements NodeFilter.Local {
    @Override
    public Optional<Rejection> check(NodeInfo node) {
      return node.node().isUnschedulable() ? UNSCHEDULABLE : Optional.empty();
    }
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode changed -> changed.becomes(node -> !node.isUnschedulable());
      case ClusterChange.OfPod changed ->
          changed.isOf(pod) && TaintToleration.isTolerated(pod.tolerations(), CORDONED);
      case ClusterChange.OfObject _ -> false;
    };
  }
}

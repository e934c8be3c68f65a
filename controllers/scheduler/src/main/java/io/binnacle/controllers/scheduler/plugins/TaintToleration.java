package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.NodeSample;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import java.util.List;
import java.util.Optional;

/// Keeps pods away from nodes with taints that they do not tolerate.
public final class TaintToleration implements SchedulingPlugin {
  private static final String PREFER_NO_SCHEDULE = "PreferNoSchedule";
  private static final Optional<Rejection> UNTOLERATED =
      Optional.of(Rejection.unresolvable("node(s) had untolerated taint(s)"));

  @Override
  public String name() {
    return "TaintToleration";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    return PreFilterResult.filter(new HardTaints(pod.tolerations()));
  }

  private record HardTaints(List<Toleration> tolerations) implements NodeFilter.Local {
    @Override
    public Optional<Rejection> check(NodeInfo node) {
      return isTolerated(tolerations, node.node()) ? Optional.empty() : UNTOLERATED;
    }
  }

  static boolean isTolerated(PodInfo pod, ParsedNode node) {
    return isTolerated(pod.tolerations(), node);
  }

  private static boolean isTolerated(List<Toleration> tolerations, ParsedNode node) {
    for (Taint taint : node.taints()) {
      if (isHard(taint) && !isTolerated(tolerations, taint)) {
        return false;
      }
    }
    return true;
  }

  static boolean isTolerated(List<Toleration> tolerations, Taint taint) {
    for (Toleration toleration : tolerations) {
      if (toleration.tolerates(taint)) {
        return true;
      }
    }
    return false;
  }

  /// Whether a taint excludes the node, and does not only lower its score.
  private static boolean isHard(Taint taint) {
    return taint.effect().equals(Taint.NO_SCHEDULE) || taint.effect().equals(Taint.NO_EXECUTE);
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, NodeSample nodes, Cluster cluster) {
    return Optional.of(new SoftTaints(pod.tolerations()));
  }

  /// Prefers nodes with few `PreferNoSchedule` taints.
  private record SoftTaints(List<Toleration> tolerations) implements NodeScorer.Local {
    @Override
    public long score(NodeInfo node) {
      long count = 0;
      for (Taint taint : node.node().taints()) {
        if (taint.effect().equals(PREFER_NO_SCHEDULE) && !isTolerated(tolerations, taint)) {
          count++;
        }
      }
      return count;
    }

    @Override
    public void normalize(long[] scores) {
      NodeScorer.scaleReversed(scores);
    }
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode changed -> changed.becomes(node -> isTolerated(pod, node));
      case ClusterChange.OfPod changed -> changed.isOf(pod);
      case ClusterChange.OfObject _ -> false;
    };
  }
}

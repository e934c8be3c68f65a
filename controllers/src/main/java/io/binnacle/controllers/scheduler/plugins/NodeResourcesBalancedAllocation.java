package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.pod.Resources;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import java.util.List;
import java.util.Optional;

/// Prefers nodes of which the pods would then request equal shares of the CPU and of the memory.
public final class NodeResourcesBalancedAllocation implements SchedulingPlugin {

  @Override
  public String name() {
    return "NodeResourcesBalancedAllocation";
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, List<NodeInfo> nodes, Cluster cluster) {
    Resources requests = pod.requests();
    return requests.milliCpu() == 0 && requests.memory() == 0
        ? Optional.empty()
        : Optional.of(node -> score(requests, node));
  }

  /// Returns 75 if the pod does not change the balance, more if it improves it.
  private static long score(Resources requests, NodeInfo node) {
    Resources allocatable = node.node().allocatable();
    Resources used = node.requested();
    long before = balance(used.milliCpu(), used.memory(), allocatable);
    long after =
        balance(
            used.milliCpu() + requests.milliCpu(), used.memory() + requests.memory(), allocatable);
    long half = NodeScorer.MAX_SCORE / 2;
    return half + (half + after - before) / 2;
  }

  private static long balance(long milliCpu, long memory, Resources allocatable) {
    if (allocatable.milliCpu() == 0 || allocatable.memory() == 0) {
      return NodeScorer.MAX_SCORE;
    }
    double cpuShare = Math.min(1, (double) milliCpu / allocatable.milliCpu());
    double memoryShare = Math.min(1, (double) memory / allocatable.memory());
    double deviation = Math.abs(cpuShare - memoryShare) / 2;
    return (long) ((1 - deviation) * NodeScorer.MAX_SCORE);
  }
}

package io.binnacle.controllers.scheduler.plugins;

import io.binnacle.controllers.common.pod.Resources;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/// Prefers nodes of which the pods would then request equal shares of several resources.
///
/// @param resources the names of these resources
public record NodeResourcesBalancedAllocation(List<String> resources, KubernetesVersion version)
    implements SchedulingPlugin {
  /// The resources that count even for a pod that does not request them.
  private static final Set<String> BASIC =
      Set.of(Resources.CPU, Resources.MEMORY, Resources.EPHEMERAL_STORAGE);

  /// @param args the plugin's `args`; without `resources`, it balances CPU and memory
  public static NodeResourcesBalancedAllocation of(ObjectValue args, KubernetesVersion version) {
    List<String> names =
        args.objects("resources").stream().map(item -> item.text("name").orElse("")).toList();
    return new NodeResourcesBalancedAllocation(
        names.isEmpty() ? List.of(Resources.CPU, Resources.MEMORY) : names, version);
  }

  @Override
  public String name() {
    return "NodeResourcesBalancedAllocation";
  }

  @Override
  public Optional<NodeScorer> scorer(PodInfo pod, List<NodeInfo> nodes, Cluster cluster) {
    Resources requests = pod.requests();
    if (resources.stream().allMatch(name -> requests.get(name) == 0)) {
      return Optional.empty();
    }
    List<ToLongFunction<Resources>> amounts =
        resources.stream()
            .filter(name -> BASIC.contains(name) || requests.get(name) > 0)
            .map(Resources::reader)
            .toList();
    return Optional.of(
        node ->
            version.isAtLeast(1, 36)
                ? score(amounts, requests, node)
                : balance(amounts, requests, node));
  }

  /// Returns 75 if the pod does not change the balance, more if it improves it.
  private static long score(
      List<ToLongFunction<Resources>> amounts, Resources requests, NodeInfo node) {
    long change = balance(amounts, requests, node) - balance(amounts, Resources.NONE, node);
    long half = NodeScorer.MAX_SCORE / 2;
    return half + (half + change) / 2;
  }

  private static long balance(
      List<ToLongFunction<Resources>> amounts, Resources added, NodeInfo node) {
    double[] shares = new double[amounts.size()];
    int count = 0;
    for (ToLongFunction<Resources> amount : amounts) {
      long allocatable = amount.applyAsLong(node.node().allocatable());
      if (allocatable > 0) {
        long requested = amount.applyAsLong(node.requested()) + amount.applyAsLong(added);
        shares[count++] = Math.min(1, (double) requested / allocatable);
      }
    }
    return (long) ((1 - standardDeviation(shares, count)) * NodeScorer.MAX_SCORE);
  }

  /// Uses kube-scheduler's formulas, so that scores are rounded the same way.
  private static double standardDeviation(double[] shares, int count) {
    if (count <= 2) {
      return count == 2 ? Math.abs(shares[0] - shares[1]) / 2 : 0;
    }
    double total = 0;
    for (int i = 0; i < count; i++) {
      total += shares[i];
    }
    double mean = total / count;
    double squares = 0;
    for (int i = 0; i < count; i++) {
      squares += (shares[i] - mean) * (shares[i] - mean);
    }
    return Math.sqrt(squares / count);
  }
}

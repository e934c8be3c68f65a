package io.binnacle.benchmarks.failover;

import io.binnacle.benchmarks.load.ApiClient;
import io.binnacle.benchmarks.load.HollowNodeLoad;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/// Measures how soon the controllers, the scheduler and the hollow nodes of a cluster with pods
/// resume after it has lost its leader.
record ControllerFailoverProbe(
    HollowNodeLoad load, Duration rest, ExecutorService threads, Consumer<String> out) {

  /// Creates the pods, and lets the cluster settle.
  static ControllerFailoverProbe prepare(
      Cluster cluster, FailoverOptions options, ExecutorService threads, Consumer<String> out)
      throws Exception {
    try (ApiClient client = cluster.leader().connect(threads)) {
      HollowNodeLoad load =
          new HollowNodeLoad(client, options.nodes(), cluster::cpuMillis, threads);
      load.createPods(client, options.pods());
      Thread.sleep(options.rest());
      out.accept(
          "before the first round: %d nodes have been NotReady"
              .formatted(load.nodesEverNotReady(client)));
      return new ControllerFailoverProbe(load, options.rest(), threads, out);
    }
  }

  /// @param lost the `System.nanoTime()` of the fault
  void measure(ClusterServer survivor, int round, long lost) throws Exception {
    try (ApiClient client = survivor.connect(threads)) {
      load.addPod(client, "after-" + round);
      out.accept(
          "round %d: a new Deployment's pod ready %d ms"
              .formatted(round, (System.nanoTime() - lost) / 1_000_000));
      // The new leader marks a node as NotReady only after a grace period.
      Thread.sleep(rest);
      out.accept(
          "round %d: %d nodes have been NotReady".formatted(round, load.nodesEverNotReady(client)));
    }
  }
}

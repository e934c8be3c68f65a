package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.load.Workload.Placement;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.function.DoubleSupplier;

/// The nodes and pods of `scale`, in a cluster whose servers come and go.
public final class HollowNodeLoad {
  private static final Duration LIMIT = Duration.ofHours(1);

  private final NodeReadiness nodes;
  private final DoubleSupplier cpuMillis;
  private final ExecutorService threads;

  /// Waits until the nodes are ready.
  ///
  /// @param cpuMillis the CPU time that the servers have used so far
  public HollowNodeLoad(
      ApiClient client, int nodes, DoubleSupplier cpuMillis, ExecutorService threads)
      throws InterruptedException {
    this.nodes = NodeReadiness.await(client, nodes, Deadline.after(LIMIT));
    this.cpuMillis = cpuMillis;
    this.threads = threads;
  }

  /// Creates namespaces with Deployments, and waits until their pods are ready.
  public void createPods(ApiClient client, int pods) throws Exception {
    Workload workload = Workload.of("load", pods, Placement.HOLLOW_NODES);
    WorkloadDriver driver = new WorkloadDriver(cpuMillis, client, threads, workload);
    driver.createNamespaces(LIMIT);
    driver.rollOutCompletely(LIMIT);
  }

  /// Creates one more Deployment, and waits until its only pod is ready.
  public void addPod(ApiClient client, String name) throws Exception {
    Workload workload = Workload.of(name, 1, Placement.HOLLOW_NODES);
    new WorkloadDriver(cpuMillis, client, threads, workload).rollOutCompletely(LIMIT);
  }

  public long nodesEverNotReady(ApiClient client) {
    return nodes.everNotReady(NodeReadiness.list(client));
  }
}

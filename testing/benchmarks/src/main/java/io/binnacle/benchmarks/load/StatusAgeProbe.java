package io.binnacle.benchmarks.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.stream.IntStream;

/// Measures [StatusAges] while a [Workload] rolls out.
///
/// Watching all pods would slow down the server, so it watches only a few namespaces. Their
/// Deployments are spread evenly over the order of creation.
final class StatusAgeProbe implements AutoCloseable {
  private static final int NAMESPACES_PER_SAMPLE = 25;
  private static final Duration WATCH_DELAY_LIMIT = Duration.ofSeconds(30);

  private final StatusAges ages = new StatusAges();
  private final List<RestartingWatch> watches = new ArrayList<>();
  private final int sampledPods;

  /// Starts watching.
  StatusAgeProbe(ControlPlane server, ExecutorService threads, Workload workload) {
    for (int i = 0; i < workload.namespaces(); i += NAMESPACES_PER_SAMPLE) {
      String pods =
          workload.namespacePath(i) + "/pods?watch=true&fieldSelector=status.phase%3DRunning";
      String replicaSets = workload.replicaSetsPath(i) + "?watch=true";
      watches.add(new RestartingWatch(server.connect(threads), pods, "0", ages::onPod));
      watches.add(
          new RestartingWatch(server.connect(threads), replicaSets, "0", ages::onReplicaSet));
    }
    sampledPods =
        IntStream.range(0, workload.deployments())
            .filter(i -> i % workload.namespaces() % NAMESPACES_PER_SAMPLE == 0)
            .map(workload::replicas)
            .sum();
  }

  /// Waits for the last events, and returns the ages.
  Latencies await() throws InterruptedException {
    Deadline.after(WATCH_DELAY_LIMIT).await(() -> ages.countedPods() >= sampledPods);
    return ages.ages();
  }

  @Override
  public void close() {
    watches.forEach(RestartingWatch::close);
  }
}

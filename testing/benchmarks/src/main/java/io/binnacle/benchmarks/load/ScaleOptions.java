package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.ServerSetup;
import io.binnacle.benchmarks.load.Workload.Placement;
import java.time.Duration;
import java.util.Set;

/// The options of `scale`.
///
/// @param nodes the number of hollow nodes
/// @param workload what runs on them
/// @param only the phases to run; `load` always runs, because the others need its pods
/// @param limit the time limit of each phase that waits for the server
/// @param rest how long the cluster settles, and then how long it is measured at rest
/// @param churnRate the pods that are created and deleted per second
/// @param churn the duration of the churn
record ScaleOptions(
    ServerSetup server,
    int nodes,
    Workload workload,
    Set<String> only,
    Duration limit,
    Duration rest,
    int churnRate,
    Duration churn) {

  static final String USAGE =
      """
      scale [--jar FILE] [--store NAME] [--nodes N] [--pods N] [--pods-per-deployment N]
            [--namespaces N] [--only load,rest,churn,restart,delete] [--limit SECONDS]
            [--rest SECONDS] [--churn SECONDS] [--churn-rate PODS] [--server-flag JVM-FLAG]...
      """;

  ScaleOptions {
    only = Set.copyOf(only);
  }

  static ScaleOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new ScaleOptions(
                flags.server("-Xmx4g"),
                flags.positive("--nodes", 5_000),
                workload(flags),
                flags.only("load", "rest", "churn", "restart", "delete"),
                Duration.ofSeconds(flags.positive("--limit", 1200)),
                Duration.ofSeconds(flags.positive("--rest", 30)),
                flags.positive("--churn-rate", 100),
                Duration.ofSeconds(flags.positive("--churn", 300))));
  }

  private static Workload workload(Flags flags) {
    int pods = flags.positive("--pods", 150_000);
    int podsPerDeployment = flags.positive("--pods-per-deployment", Workload.PODS_PER_DEPLOYMENT);
    int namespaces = flags.positive("--namespaces", Math.max(1, pods / podsPerDeployment / 100));
    return new Workload("load", pods, podsPerDeployment, namespaces, Placement.HOLLOW_NODES);
  }
}

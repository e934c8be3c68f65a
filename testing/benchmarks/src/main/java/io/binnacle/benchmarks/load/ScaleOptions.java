package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.Workload.Placement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The options of `scale`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param nodes the number of hollow nodes
/// @param workload what runs on them
/// @param only the phases to run; `load` always runs, because the others need its pods
/// @param limit the time limit of each phase that waits for the server
/// @param rest how long the cluster settles, and then how long it is measured at rest
/// @param churnRate the pods that are created and deleted per second
/// @param churn the duration of the churn
/// @param jvmFlags flags for the server's JVM
record ScaleOptions(
    Path jar,
    String store,
    int nodes,
    Workload workload,
    Set<String> only,
    Duration limit,
    Duration rest,
    int churnRate,
    Duration churn,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      scale [--jar FILE] [--store NAME] [--nodes N] [--pods N] [--pods-per-deployment N]
            [--namespaces N] [--only load,rest,churn,restart,delete] [--limit SECONDS]
            [--rest SECONDS] [--churn SECONDS] [--churn-rate PODS] [--server-flag JVM-FLAG]...
      """;

  ScaleOptions {
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static ScaleOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new ScaleOptions(
                flags.jar(),
                flags.store(),
                flags.positive("--nodes", 5_000),
                workload(flags),
                flags.only("load", "rest", "churn", "restart", "delete"),
                Duration.ofSeconds(flags.positive("--limit", 1200)),
                Duration.ofSeconds(flags.positive("--rest", 30)),
                flags.positive("--churn-rate", 100),
                Duration.ofSeconds(flags.positive("--churn", 300)),
                // The JVM uses the last -Xmx, so a user's flag overrides this one.
                Stream.concat(Stream.of("-Xmx4g"), flags.jvmFlags().stream()).toList()));
  }

  private static Workload workload(Flags flags) {
    int pods = flags.positive("--pods", 150_000);
    int podsPerDeployment = flags.positive("--pods-per-deployment", 30);
    int namespaces = flags.positive("--namespaces", Math.max(1, pods / podsPerDeployment / 100));
    return new Workload("load", pods, podsPerDeployment, namespaces, Placement.HOLLOW_NODES);
  }
}

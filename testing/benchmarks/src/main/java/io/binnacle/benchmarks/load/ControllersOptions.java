package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `controllers`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param only what to measure: `deployment`, `scheduling`, `reaction`, `idle`; empty for all
/// @param nodes the number of hollow nodes for `scheduling`; `idle` has five times as many
/// @param pods the number of pods for `scheduling`
/// @param idlePods the number of pods for `idle`
/// @param rounds how often the Deployment is measured
/// @param upstream a directory with the programs `kube-controller-manager` and `kube-scheduler`, to
///   measure them on the same server
/// @param jvmFlags flags for the server's JVM
record ControllersOptions(
    Path jar,
    String store,
    Set<String> only,
    int nodes,
    int pods,
    int idlePods,
    int rounds,
    Optional<Path> upstream,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      controllers [--jar FILE] [--store NAME] [--only deployment,scheduling,reaction,idle]
                  [--nodes N] [--pods N] [--idle-pods N] [--rounds N]
                  [--upstream DIR] [--server-flag JVM-FLAG]...
      """;

  ControllersOptions {
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static ControllersOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new ControllersOptions(
                flags.jar(),
                flags.store(),
                flags.only(),
                flags.positive("--nodes", 1_000),
                flags.positive("--pods", 3_000),
                flags.positive("--idle-pods", 20_000),
                flags.positive("--rounds", 5),
                flags.path("--upstream"),
                flags.jvmFlags()));
  }

  boolean includes(String measurement) {
    return only.isEmpty() || only.contains(measurement);
  }
}

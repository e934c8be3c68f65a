package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `control-planes`.
///
/// @param upstream the directory of upstream's programs
/// @param crds a directory with the YAML files of the CRDs that the forked control plane has
/// @param samples how many creations and forks are measured, after as many to warm up
/// @param cycles how many control planes are created and deleted in turn
/// @param idle how many control planes run at once
/// @param rest how long they settle, and how long their CPU time is then measured
record ControlPlanesOptions(
    Path jar,
    Optional<Path> upstream,
    Optional<Path> crds,
    Set<String> only,
    int samples,
    int cycles,
    int idle,
    Duration rest,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      control-planes [--jar FILE] [--upstream DIR] [--crds DIR] [--only create,fork,cycles,idle]
                     [--samples N] [--cycles N] [--idle N] [--rest SECONDS] [--server-flag JVM-FLAG]...
      """;

  ControlPlanesOptions {
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static ControlPlanesOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new ControlPlanesOptions(
                flags.jar(),
                flags.programs("--upstream", UpstreamCluster.PROGRAMS),
                flags.path("--crds"),
                flags.only("create", "fork", "cycles", "idle"),
                flags.positive("--samples", 100),
                flags.positive("--cycles", 5_000),
                flags.positive("--idle", 1_000),
                Duration.ofSeconds(flags.positive("--rest", 30)),
                flags.jvmFlags()));
  }
}

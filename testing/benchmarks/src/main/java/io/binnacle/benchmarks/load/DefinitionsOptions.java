package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `definitions`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param definitions how many CustomResourceDefinitions are created
/// @param clients how many clients create them
/// @param stored how many CustomResourceDefinitions are stored when the server starts again
/// @param starts how often the server starts with and without them
/// @param timing how long the creation of custom resources is measured
/// @param kubeApiServer the program that runs kube-apiserver for comparison
/// @param only the parts of the benchmark to run, by the names in `USAGE`; empty for all
/// @param jvmFlags flags for the server's JVM
record DefinitionsOptions(
    Path jar,
    String store,
    int definitions,
    int clients,
    int stored,
    int starts,
    ClosedLoop.Timing timing,
    Optional<Path> kubeApiServer,
    Set<String> only,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      definitions [--jar FILE] [--store NAME] [--definitions N] [--clients N]
                  [--stored N] [--starts N] [--warm-up SECONDS] [--slice SECONDS] [--slices N]
                  [--kube-apiserver FILE] [--only serve,create,start] [--server-flag JVM-FLAG]...
      """;

  DefinitionsOptions {
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static DefinitionsOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new DefinitionsOptions(
                flags.jar(),
                flags.store(),
                flags.positive("--definitions", 1_000),
                flags.positive("--clients", 8),
                flags.positive("--stored", 300),
                flags.positive("--starts", 5),
                new ClosedLoop.Timing(
                    flags.positive("--warm-up", 12),
                    flags.positive("--slice", 2),
                    flags.positive("--slices", 5)),
                flags.path("--kube-apiserver"),
                flags.only(),
                flags.jvmFlags()));
  }

  boolean includes(String part) {
    return only.isEmpty() || only.contains(part);
  }
}

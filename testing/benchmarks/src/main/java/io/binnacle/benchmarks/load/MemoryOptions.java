package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `memory`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param only what to measure: `small`, `large`, `updates`, `resident`; empty for all
/// @param objects the number of small objects
/// @param largeObjects the number of large objects
/// @param updates how often one large object is updated
/// @param controllers the server's flag `--controllers`
/// @param kubeApiServer the program that runs kube-apiserver for comparison
/// @param jvmFlags flags for the server's JVM
record MemoryOptions(
    Path jar,
    String store,
    Set<String> only,
    int objects,
    int largeObjects,
    int updates,
    String controllers,
    Optional<Path> kubeApiServer,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      memory [--jar FILE] [--store NAME] [--only small,large,updates,resident] [--objects N]
             [--large-objects N] [--updates N] [--controllers LIST] [--kube-apiserver PROGRAM]
             [--server-flag JVM-FLAG]...
      """;

  MemoryOptions {
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static MemoryOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new MemoryOptions(
                flags.jar(),
                flags.store(),
                flags.only(),
                flags.positive("--objects", 50_000),
                flags.positive("--large-objects", 200),
                flags.positive("--updates", 100),
                flags.text("--controllers").orElse("-*"),
                flags.path("--kube-apiserver"),
                flags.jvmFlags()));
  }

  boolean includes(String measurement) {
    return only.isEmpty() || only.contains(measurement);
  }
}

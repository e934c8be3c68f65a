package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The options of `memory`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param only what to measure: `small`, `large` or both
/// @param objects the number of small objects
/// @param largeObjects the number of large objects
/// @param controllers the server's flag `--controllers`
/// @param jvmFlags flags for the server's JVM
record MemoryOptions(
    Path jar,
    String store,
    Set<String> only,
    int objects,
    int largeObjects,
    String controllers,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      memory [--jar FILE] [--store NAME] [--only small,large] [--objects N] [--large-objects N]
             [--controllers LIST] [--server-flag JVM-FLAG]...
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
                flags.only("small", "large"),
                flags.positive("--objects", 50_000),
                flags.positive("--large-objects", 200),
                flags.text("--controllers").orElse("-*"),
                flags.jvmFlags()));
  }
}

package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.ServerSetup;
import java.util.Set;

/// The options of `memory`.
///
/// @param only what to measure: `small`, `large` or both
/// @param objects the number of small objects
/// @param largeObjects the number of large objects
/// @param controllers the server's flag `--controllers`
record MemoryOptions(
    ServerSetup server, Set<String> only, int objects, int largeObjects, String controllers) {

  static final String USAGE =
      """
      memory [--jar FILE] [--store NAME] [--only small,large] [--objects N] [--large-objects N]
             [--controllers LIST] [--server-flag JVM-FLAG]...
      """;

  MemoryOptions {
    only = Set.copyOf(only);
  }

  static MemoryOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new MemoryOptions(
                flags.server(),
                flags.only("small", "large"),
                flags.positive("--objects", 50_000),
                flags.positive("--large-objects", 200),
                flags.text("--controllers").orElse("-*")));
  }
}

package io.binnacle.benchmarks.failover;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;

/// The options of `capacity`.
///
/// @param jar the server's jar
/// @param directory where the nodes keep their data
/// @param mebibytes how much data is stored
/// @param heap the maximum heap of each node, as `-Xmx` takes it
record CapacityOptions(Path jar, Path directory, int mebibytes, String heap) {
  static final String USAGE =
      "capacity [--jar FILE] [--directory DIR] [--mebibytes N] [--heap SIZE]\n";

  static CapacityOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new CapacityOptions(
                flags.jar(),
                flags.directory(),
                flags.positive("--mebibytes", 1024),
                flags.text("--heap").orElse("1g")));
  }
}

package io.binnacle.benchmarks.failover;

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
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    Path directory = Path.of(System.getProperty("java.io.tmpdir"));
    int mebibytes = 1024;
    String heap = "1g";
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--directory" -> directory = Path.of(value);
        case "--mebibytes" -> mebibytes = Integer.parseInt(value);
        case "--heap" -> heap = value;
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    if (mebibytes < 1) {
      throw new IllegalArgumentException("--mebibytes must be at least 1");
    }
    return new CapacityOptions(jar.toAbsolutePath(), directory, mebibytes, heap);
  }
}

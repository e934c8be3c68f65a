package io.binnacle.benchmarks.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The options of `start`.
///
/// @param jar the server's jar
/// @param starts how many servers are started, one after the other
/// @param creates how many ConfigMaps each gets first
/// @param warmCreates how many more the last one gets before its warm cost is measured
/// @param restSeconds how long a server is idle before its memory is measured
/// @param jvmFlags flags for the server's JVM
record StartOptions(
    Path jar, int starts, int creates, int warmCreates, int restSeconds, List<String> jvmFlags) {

  static final String USAGE =
      """
      start [--jar FILE] [--starts N] [--creates N] [--warm-creates N] [--rest SECONDS]
            [--server-flag JVM-FLAG]...
      """;

  StartOptions {
    jvmFlags = List.copyOf(jvmFlags);
  }

  static StartOptions parse(String... arguments) {
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    int starts = 7;
    int creates = 1_000;
    int warmCreates = 30_000;
    int rest = 5;
    List<String> jvmFlags = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--starts" -> starts = LoadOptions.parsePositive(value);
        case "--creates" -> creates = LoadOptions.parsePositive(value);
        case "--warm-creates" -> warmCreates = LoadOptions.parsePositive(value);
        case "--rest" -> rest = LoadOptions.parsePositive(value);
        case "--server-flag" -> jvmFlags.add(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    return new StartOptions(jar, starts, creates, warmCreates, rest, jvmFlags);
  }
}

package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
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
    return Flags.parse(
        arguments,
        flags ->
            new StartOptions(
                flags.jar(),
                flags.positive("--starts", 7),
                flags.positive("--creates", 1_000),
                flags.positive("--warm-creates", 30_000),
                flags.positive("--rest", 5),
                flags.jvmFlags()));
  }
}

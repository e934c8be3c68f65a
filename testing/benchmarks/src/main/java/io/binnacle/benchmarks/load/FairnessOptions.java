package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;

/// The options of `fairness`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param pods the number of pods that are listed
/// @param lists how many lists the busy client requests at the same time
/// @param seconds how long it does
/// @param serverArguments arguments for the server
/// @param jvmFlags flags for the server's JVM
record FairnessOptions(
    Path jar,
    String store,
    int pods,
    int lists,
    int seconds,
    List<String> serverArguments,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      fairness [--jar FILE] [--store NAME] [--pods N] [--lists N] [--seconds N]
               [--server-argument ARGUMENT]... [--server-flag JVM-FLAG]...
      """;

  FairnessOptions {
    serverArguments = List.copyOf(serverArguments);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static FairnessOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new FairnessOptions(
                flags.jar(),
                flags.store(),
                flags.positive("--pods", 1_000),
                flags.positive("--lists", 500),
                flags.positive("--seconds", 30),
                flags.all("--server-argument"),
                flags.jvmFlags()));
  }
}

package io.binnacle.benchmarks.load;

import java.nio.file.Path;
import java.util.ArrayList;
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
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    String store = "raft-mapdb";
    int pods = 1_000;
    int lists = 500;
    int seconds = 30;
    List<String> serverArguments = new ArrayList<>();
    List<String> jvmFlags = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--store" -> store = value;
        case "--pods" -> pods = LoadOptions.parsePositive(value);
        case "--lists" -> lists = LoadOptions.parsePositive(value);
        case "--seconds" -> seconds = LoadOptions.parsePositive(value);
        case "--server-argument" -> serverArguments.add(value);
        case "--server-flag" -> jvmFlags.add(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    return new FairnessOptions(jar, store, pods, lists, seconds, serverArguments, jvmFlags);
  }
}

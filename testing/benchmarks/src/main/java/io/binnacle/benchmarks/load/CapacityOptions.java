package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.ServerSetup;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The options of `capacity`.
///
/// @param dataBytes how much data to store
/// @param only the phases to run; `load` always runs, because the others need its data
/// @param limit the time limit of the load, of the shutdown and of the restart
/// @param rest the longest wait for the store to free disk space
/// @param serverArguments flags for `dev`
record CapacityOptions(
    ServerSetup server,
    long dataBytes,
    Set<String> only,
    Duration limit,
    Duration rest,
    List<String> serverArguments) {

  static final String USAGE =
      """
      capacity [--jar FILE] [--store NAME] [--data SIZE] [--heap SIZE]
               [--only load,list,pages,rest,restart] [--limit SECONDS] [--rest SECONDS]
               [--server-flag JVM-FLAG]... [--dev-flag FLAG]...
      """;

  CapacityOptions {
    only = Set.copyOf(only);
    serverArguments = List.copyOf(serverArguments);
  }

  static CapacityOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new CapacityOptions(
                flags.server("-Xmx" + flags.text("--heap").orElse("1g")),
                flags.bytes("--data", 4L << 30),
                flags.only("load", "list", "pages", "rest", "restart"),
                Duration.ofSeconds(flags.positive("--limit", 3600)),
                Duration.ofSeconds(flags.positive("--rest", 240)),
                flags.all("--dev-flag")));
  }
}

package io.binnacle.benchmarks.failover;

import java.util.List;
import java.time.Duration;
import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;

/// The options of `failover`.
///
/// @param jar the server's jar
/// @param directory where the servers keep their data
/// @param rounds how often the fault happens
/// @param jvmFlags flags for the servers' JVMs
/// @param nodes the number of hollow nodes; 0 for servers without controllers
/// @param pods the number of pods on those nodes
/// @param rest how long a cluster with pods runs before the first fault and after each recovery
record FailoverOptions(
    Path jar,
    Path directory,
    int rounds,
    Fault fault,
    List<String> jvmFlags,
    int nodes,
    int pods,
    Duration rest) {
  static final String USAGE =
      """
      failover [--jar FILE] [--directory DIR] [--rounds N] [--fault kill|freeze|quorum]
               [--nodes N --pods N] [--rest SECONDS] [--server-flag JVM-FLAG]...
      """;

  FailoverOptions {
    jvmFlags = List.copyOf(jvmFlags);
    if ((nodes > 0) != (pods > 0)) {
      throw new IllegalArgumentException("--nodes and --pods must be used together");
    }
    if (pods > 0 && fault == Fault.QUORUM) {
      throw new IllegalArgumentException("--pods needs --fault kill or freeze");
    }
  }

  boolean hasPods() {
    return pods > 0;
  }

  /// What happens in each round.
  enum Fault {
    /// The leader is killed: the others notice at once that its connections are closed.
    KILL,

    /// The leader is stopped by SIGSTOP: as when a machine fails, the others only notice silence.
    FREEZE,

    /// Two of the three servers are killed.
    QUORUM;

    static Fault named(String name) {
      return switch (name) {
        case "kill" -> KILL;
        case "freeze" -> FREEZE;
        case "quorum" -> QUORUM;
        default -> throw new IllegalArgumentException("--fault is kill, freeze or quorum");
      };
    }
  }

  static FailoverOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new FailoverOptions(
                flags.jar(),
                flags.directory(),
                flags.positive("--rounds", 50),
                Fault.named(flags.text("--fault").orElse("kill")),
                flags.jvmFlags(),
                flags.positive("--nodes", 0),
                flags.positive("--pods", 0),
                Duration.ofSeconds(flags.positive("--rest", 60))));
  }
}

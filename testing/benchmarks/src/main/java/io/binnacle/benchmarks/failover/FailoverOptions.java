package io.binnacle.benchmarks.failover;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;

/// The options of `failover`.
///
/// @param jar the server's jar
/// @param directory where the servers keep their data
/// @param rounds how often the fault happens
record FailoverOptions(Path jar, Path directory, int rounds, Fault fault) {
  static final String USAGE =
      "failover [--jar FILE] [--directory DIR] [--rounds N] [--fault kill|freeze|quorum]\n";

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
                Fault.named(flags.text("--fault").orElse("kill"))));
  }
}

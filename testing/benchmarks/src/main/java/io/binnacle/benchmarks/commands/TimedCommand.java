package io.binnacle.benchmarks.commands;

import java.util.List;
import java.util.Optional;

/// A row of the benchmark.
///
/// @param line for `sh`, which must succeed
/// @param programs those that `--upstream` must have, or else the row is left out
/// @param isRepeated false for a slow command, which is timed only once
record TimedCommand(
    String name, String line, List<String> programs, Optional<Peer> peer, boolean isRepeated) {
  /// The command that does the same work upstream.
  ///
  /// @param programs those that `--upstream` must have, or else the peer is left out
  record Peer(String line, List<String> programs) {}

  /// Returns the row for `binnacle NAME ARGUMENTS`.
  static TimedCommand binnacle(String name, String... arguments) {
    return script(name, "binnacle " + name + " " + String.join(" ", arguments));
  }

  static TimedCommand script(String name, String line, String... programs) {
    return new TimedCommand(
        name, line, List.of(programs), Optional.empty(), /* isRepeated= */ true);
  }

  TimedCommand against(String peerLine, String... peerPrograms) {
    return new TimedCommand(
        name, line, programs, Optional.of(new Peer(peerLine, List.of(peerPrograms))), isRepeated);
  }

  TimedCommand once() {
    return new TimedCommand(name, line, programs, peer, /* isRepeated= */ false);
  }
}

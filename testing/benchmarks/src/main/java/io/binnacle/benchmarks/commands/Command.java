package io.binnacle.benchmarks.commands;

import java.util.List;
import java.util.Optional;

/// A row of the benchmark.
///
/// @param line for `sh`, which must succeed
/// @param programs those that `--upstream` must have, or else the row is left out
/// @param isRepeated false for a slow command, which is timed only once
record Command(
    String name, String line, List<String> programs, Optional<Peer> peer, boolean isRepeated) {
  /// The command that does the same work upstream.
  ///
  /// @param programs those that `--upstream` must have, or else the peer is left out
  record Peer(String line, List<String> programs) {}

  /// Returns the row for `binnacle NAME ARGUMENTS`.
  static Command binnacle(String name, String... arguments) {
    return script(name, "binnacle " + name + " " + String.join(" ", arguments));
  }

  static Command script(String name, String line, String... programs) {
    return new Command(name, line, List.of(programs), Optional.empty(), /* isRepeated= */ true);
  }

  Command against(String peerLine, String... peerPrograms) {
    return new Command(
        name, line, programs, Optional.of(new Peer(peerLine, List.of(peerPrograms))), isRepeated);
  }

  Command once() {
    return new Command(name, line, programs, peer, /* isRepeated= */ false);
  }
}

package io.binnacle.backend.raft.peer.log;

import java.nio.file.Path;

/// A missing or damaged file of a member.
///
/// @param message names the file and the damaged place, and says what to do
/// @param fatal whether a start on these files would lose acknowledged data
record FileCorruption(String message, boolean fatal) {
  private static final String ADVICE =
      "; restore a backup into an empty directory or, in a cluster, remove this member and rejoin"
          + " it with an empty data directory";

  static FileCorruption fatal(Path file, String damage) {
    return new FileCorruption(
        "the file " + file + " is damaged: " + damage + ADVICE, /* fatal= */ true);
  }

  static FileCorruption fatal(String damage) {
    return new FileCorruption(damage + ADVICE, /* fatal= */ true);
  }

  /// Creates a message for a damaged file whose contents are also in other files.
  static FileCorruption recoverable(String damage, String advice) {
    return new FileCorruption(damage + "; " + advice, /* fatal= */ false);
  }
}

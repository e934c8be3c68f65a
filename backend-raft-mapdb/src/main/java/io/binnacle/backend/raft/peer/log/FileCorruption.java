package io.binnacle.backend.raft.peer.log;

import java.nio.file.Path;
import java.util.Optional;

/// A missing or damaged file of a member.
///
/// @param file the file, or its directory if its name is not known
/// @param damage what is wrong with it, and where
/// @param fatal whether a start on these files could lose acknowledged data or a vote
public record FileCorruption(Path file, String damage, boolean fatal) {
  public static final String MISSING = "it is missing";

  public static FileCorruption fatal(Path file, String damage) {
    return new FileCorruption(file, damage, /* fatal= */ true);
  }

  /// For a file whose contents are also in other files, or in memory.
  public static FileCorruption recoverable(Path file, String damage) {
    return new FileCorruption(file, damage, /* fatal= */ false);
  }

  /// Describes a gap in the log, under the name of the file that would fill it.
  public static FileCorruption gap(Path directory, long first, long last, boolean fatal) {
    return new FileCorruption(
        LogFile.pathIn(directory, first, Optional.of(last)),
        "the entries %d to %d are missing".formatted(first, last),
        fatal);
  }

  public String message() {
    return file + " is damaged: " + damage;
  }
}

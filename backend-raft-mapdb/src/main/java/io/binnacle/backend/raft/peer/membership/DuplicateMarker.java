package io.binnacle.backend.raft.peer.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Marks a directory that was rejected as a copy. The original has gone on without it, so the copy
/// must not take its place later, when a service manager restarts it while the original is down.
public final class DuplicateMarker {
  /// What the administrator can do about a rejected copy.
  public static final String ADVICE =
      "to add a server, join with an empty data directory; to move the member, stop it and copy its"
          + " data directory to an empty one";

  private static final String FILE = "duplicate";

  private DuplicateMarker() {}

  /// @throws IOException when the directory was rejected as a copy
  public static void checkNotDuplicate(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    if (Files.exists(file)) {
      throw new IOException(
          directory + " was rejected as a copy of a member's data (see " + file + "); " + ADVICE);
    }
  }

  public static void write(Path directory, String reason) throws IOException {
    MarkerFile.write(directory.resolve(FILE), reason);
  }
}

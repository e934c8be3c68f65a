package io.binnacle.backend.raft.peer.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Marks the directory of a removed member, so that it is not used again by accident.
public final class RemovedMemberMarker {
  private static final String FILE = "removed";

  private RemovedMemberMarker() {}

  public static boolean exists(Path directory) {
    return Files.exists(directory.resolve(FILE));
  }

  /// @throws IOException when the directory belongs to a removed member
  public static void checkNotRemoved(Path directory) throws IOException {
    if (exists(directory)) {
      throw new IOException(
          directory
              + " belongs to a member that was removed from its cluster; to reuse this server,"
              + " empty the data directory and join again");
    }
  }

  public static void write(Path directory, String reason) throws IOException {
    MarkerFile.write(directory.resolve(FILE), reason);
  }
}

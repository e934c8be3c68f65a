package io.binnacle.backend.raft.peer.membership;

import io.binnacle.files.DurableFile;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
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

  /// Writes the mark even if the thread is interrupted. It may be that of an election, which Ratis
  /// interrupts as soon as enough other members have answered.
  public static void write(Path directory, String reason) throws IOException {
    boolean interrupted = false;
    try {
      while (!writeUnlessInterrupted(directory, reason)) {
        interrupted = true;
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean writeUnlessInterrupted(Path directory, String reason) throws IOException {
    try {
      DurableFile.writePrivate(directory.resolve(FILE), reason + "\n");
      return true;
    } catch (ClosedByInterruptException e) {
      Thread.interrupted();
      return false;
    }
  }
}

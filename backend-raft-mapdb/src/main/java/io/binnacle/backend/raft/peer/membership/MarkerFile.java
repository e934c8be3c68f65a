package io.binnacle.backend.raft.peer.membership;

import io.binnacle.files.DurableFile;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;

/// Writes a file whose presence keeps a directory from being used again.
final class MarkerFile {
  private MarkerFile() {}

  /// Writes the mark even if the thread is interrupted. It may be that of an election, which Ratis
  /// interrupts as soon as enough other members have answered.
  static void write(Path file, String reason) throws IOException {
    boolean interrupted = false;
    try {
      while (!writeUnlessInterrupted(file, reason)) {
        interrupted = true;
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean writeUnlessInterrupted(Path file, String reason) throws IOException {
    try {
      DurableFile.writePrivate(file, reason + "\n");
      return true;
    } catch (ClosedByInterruptException e) {
      Thread.interrupted();
      return false;
    }
  }
}

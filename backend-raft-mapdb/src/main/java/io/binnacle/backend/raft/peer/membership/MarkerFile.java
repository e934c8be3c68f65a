package io.binnacle.backend.raft.peer.membership;

import io.binnacle.apimachinery.thread.Uninterruptibly;
import io.binnacle.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;

/// Writes a file whose presence keeps a directory from being used again.
final class MarkerFile {
  private MarkerFile() {}

  /// Writes the mark even if the thread is interrupted. It may be that of an election, which Ratis
  /// interrupts as soon as enough other members have answered.
  static void write(Path file, String reason) throws IOException {
    Uninterruptibly.write(() -> DurableFile.writePrivate(file, reason + "\n"));
  }
}

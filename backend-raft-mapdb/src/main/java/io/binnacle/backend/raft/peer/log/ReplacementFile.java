package io.binnacle.backend.raft.peer.log;

import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes a file where an unknown accident has destroyed one.
public final class ReplacementFile {
  private ReplacementFile() {}

  /// Also creates the missing directories, and replaces what is not a regular file.
  public static void replace(Path file, DurableFile.Contents contents) throws IOException {
    DurableDirectory.make(file.resolveSibling(""), ReadAccess.OWNER);
    if (!Files.isRegularFile(file)) {
      Files.deleteIfExists(file);
    }
    // Ratis uses the usual temporary name for its own writes.
    DurableFile.write(
        file,
        file.resolveSibling("repair-" + file.getFileName() + ".tmp"),
        ReadAccess.OWNER,
        contents);
  }
}

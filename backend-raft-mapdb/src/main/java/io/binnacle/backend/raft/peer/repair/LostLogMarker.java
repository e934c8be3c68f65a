package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.log.FileBuffer;
import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.Fsync;
import io.binnacle.files.ReadAccess;
import io.binnacle.threads.Uninterruptibly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A file whose presence shows that a member's log must not be used again, although its files may
/// be intact. It contains the reason as a line of text, and is next to the log so that it moves
/// with it.
///
/// @param group the directory of the Raft group
public record LostLogMarker(Path group) {
  private Path file() {
    return group.resolve("lost-log");
  }

  /// Also works on a full disk, where the file stays empty.
  public void write(String reason) throws IOException {
    Uninterruptibly.write(
        () -> {
          DurableDirectory.make(group, ReadAccess.OWNER);
          Files.write(file(), new byte[0]);
          Fsync.force(group);
        });
    try {
      Uninterruptibly.write(() -> DurableFile.writePrivate(file(), reason + "\n"));
    } catch (IOException noSpace) {
      // Only messages use the reason.
    }
  }

  /// Returns the damage; empty without a marker.
  public Optional<FileCorruption> read() throws IOException {
    if (!Files.exists(file())) {
      return Optional.empty();
    }
    String reason =
        FileBuffer.readSmall(file())
            .flatMap(text -> text.toStringUtf8().lines().findFirst())
            .orElse("the log lacks entries of the cluster");
    return Optional.of(FileCorruption.fatal(group, reason));
  }
}

package io.binnacle.backend.raft.peer.membership;

import io.binnacle.backend.raft.channel.Refusal;
import io.binnacle.files.DurableFile;
import io.binnacle.threads.Uninterruptibly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A file whose presence keeps a directory from being used again, after the cluster has rejected
/// its server.
public enum RejectionMarker {
  /// The member was removed.
  REMOVED(
      "removed",
      "to reuse this server, empty the data directory and join again, which needs a quorum"),

  /// The directory is a copy. The original has gone on without it, so the copy must not take its
  /// place later, when a service manager restarts it while the original is down.
  DUPLICATE(
      "duplicate",
      "to add a server, join with an empty data directory; to move the member, stop it and copy its"
          + " data directory to an empty one");

  private final String file;
  private final String advice;

  RejectionMarker(String file, String advice) {
    this.file = file;
    this.advice = advice;
  }

  public static RejectionMarker of(Refusal refusal) {
    return refusal.kind() == Refusal.Kind.DUPLICATE ? DUPLICATE : REMOVED;
  }

  /// Adds what the administrator can do.
  public String withAdvice(String problem) {
    return problem + "; " + advice;
  }

  public boolean exists(Path directory) {
    return Files.exists(directory.resolve(file));
  }

  /// @throws IOException when the directory has a marker
  public static void checkNone(Path directory) throws IOException {
    if (REMOVED.exists(directory)) {
      throw new IOException(
          REMOVED.withAdvice(
              directory
                  + " belongs to a member that was removed from its cluster ("
                  + Files.readString(directory.resolve(REMOVED.file)).strip()
                  + ")"));
    }
    if (DUPLICATE.exists(directory)) {
      Path marker = directory.resolve(DUPLICATE.file);
      throw new IOException(
          DUPLICATE.withAdvice(
              directory + " was rejected as a copy of a member's data (see " + marker + ")"));
    }
  }

  /// Writes the marker even if the thread is interrupted. It may be that of an election, which
  /// Ratis interrupts as soon as enough other members have answered.
  public void write(Path directory, String reason) throws IOException {
    Uninterruptibly.write(() -> DurableFile.writePrivate(directory.resolve(file), reason + "\n"));
  }
}

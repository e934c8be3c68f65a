package io.binnacle.backend.raft.peer.log;

import io.binnacle.files.FileErrors;
import java.io.IOException;
import java.nio.file.Path;

/// Thrown when the disk fails to deliver a file. This counts as damage, unlike wrong permissions or
/// too many open files.
public final class UnreadableFileException extends IOException {
  private static final long serialVersionUID = 1;

  private final String reason;

  UnreadableFileException(Path file, IOException cause) {
    super("cannot read " + file + ": " + FileErrors.reason(cause), cause);
    this.reason = "it cannot be read: " + FileErrors.reason(cause);
  }

  /// Describes the damage without naming the file.
  public String reason() {
    return reason;
  }
}

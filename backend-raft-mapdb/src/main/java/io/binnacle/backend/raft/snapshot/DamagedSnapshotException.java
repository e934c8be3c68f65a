package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.file.Path;

/// Thrown when a snapshot file is damaged, or has a version that this program cannot read.
public final class DamagedSnapshotException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient Path file;
  private final String reason;

  DamagedSnapshotException(Path file, String reason) {
    super("the snapshot " + file + " is damaged: " + reason);
    this.file = file;
    this.reason = reason;
  }

  public DamagedSnapshotException(Path file, String reason, Throwable cause) {
    this(file, reason);
    initCause(cause);
  }

  public Path file() {
    return file;
  }

  /// Describes the damage without naming the file.
  public String reason() {
    return reason;
  }
}

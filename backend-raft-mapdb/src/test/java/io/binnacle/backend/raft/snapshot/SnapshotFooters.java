package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.file.Path;

/// Makes any file pass for a snapshot with those who check only its footer.
public final class SnapshotFooters {
  public static final int BYTES = SnapshotFooter.BYTES;

  private SnapshotFooters() {}

  public static Path appendTo(Path file) throws IOException {
    SnapshotFooter.append(file, SnapshotThrottle.none());
    return file;
  }
}

package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/// The checksum of the first bytes of a snapshot's file. Computed while the file arrives, it saves
/// reading all of that again. Used by one thread at a time.
public final class SnapshotChecksum {
  private final CRC32C crc = new CRC32C();
  private long length;

  /// Adds a part of the file, unless it was added before, follows a gap, or reaches into the
  /// footer. [#verify] reads from the file what was not added.
  public void add(long offset, ByteBuffer part, long fileSize) {
    if (offset == length && offset + part.remaining() <= fileSize - SnapshotFooter.BYTES) {
      append(part);
    }
  }

  /// Compares the complete file with its footer.
  ///
  /// @throws DamagedSnapshotException when they do not match
  public void verify(Path file) throws IOException {
    SnapshotFooter.check(file, this, SnapshotThrottle.none());
  }

  void append(ByteBuffer part) {
    length += part.remaining();
    crc.update(part);
  }

  /// Returns how many bytes were added.
  long length() {
    return length;
  }

  long value() {
    return crc.getValue();
  }
}

package io.binnacle.backend.raft.snapshot;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/// Compares a snapshot with its footer while the file is read, sent or received. Used by one thread
/// at a time.
public final class SnapshotChecksum {
  private final CRC32C crc = new CRC32C();
  private final ByteBuffer footer = ByteBuffer.allocate(SnapshotFooter.BYTES);
  private final long fileSize;
  private long length;

  public SnapshotChecksum(long fileSize) {
    this.fileSize = fileSize;
  }

  /// Adds a part of the file, unless it was added before, follows a gap, or exceeds the file.
  public void add(long offset, ByteBuffer part) {
    if (offset != length || offset + part.remaining() > fileSize) {
      return;
    }
    length += part.remaining();
    int beforeFooter = Math.clamp(fileSize - SnapshotFooter.BYTES - offset, 0, part.remaining());
    crc.update(part.slice(part.position(), beforeFooter));
    footer.put(part.slice(part.position() + beforeFooter, part.remaining() - beforeFooter));
  }

  /// @param file for the message
  /// @throws DamagedSnapshotException unless the parts are a complete and intact snapshot
  public void verify(Path file) throws DamagedSnapshotException {
    if (footer.hasRemaining()) {
      throw new DamagedSnapshotException(file, "it has only " + length + " bytes");
    }
    int mismatch = footer.duplicate().flip().mismatch(expectedFooter());
    if (mismatch >= 0) {
      throw new DamagedSnapshotException(
          file,
          mismatch < SnapshotFooter.CHECKSUM_OFFSET
              ? "its footer is missing"
              : "its bytes do not match their checksum");
    }
  }

  ByteBuffer expectedFooter() {
    return SnapshotFooter.of(fileSize - SnapshotFooter.BYTES, crc.getValue());
  }
}

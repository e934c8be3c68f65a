package io.binnacle.backend.raft.snapshot;

import io.binnacle.files.FileErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Writes and verifies the footer of a snapshot file: the length and the checksum of everything
/// before it.
///
/// The footer is checked before the table is opened, since MapDB trusts the lengths in the file: a
/// damaged length could make it use up all memory or loop forever.
final class SnapshotFooter {
  /// The first bytes of each footer: `BNCLSNP1`.
  private static final long MAGIC = 0x42_4e_43_4c_53_4e_50_31L;

  static final int CHECKSUM_OFFSET = 2 * Long.BYTES;
  static final int BYTES = CHECKSUM_OFFSET + Long.BYTES;

  private static final int BUFFER_BYTES = 256 << 10;

  private SnapshotFooter() {}

  static ByteBuffer of(long length, long checksum) {
    return ByteBuffer.allocate(BYTES).putLong(MAGIC).putLong(length).putLong(checksum).flip();
  }

  /// Appends the footer to a file, and returns when all of it is durable.
  static void append(Path path, SnapshotThrottle throttle) throws IOException {
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long length = file.size();
      ByteBuffer footer = checksum(file, length + BYTES, throttle).expectedFooter();
      file.position(length);
      while (footer.hasRemaining()) {
        file.write(footer);
      }
      file.force(true);
    }
  }

  /// @throws DamagedSnapshotException when the file has changed since the footer was written
  static void check(Path path, SnapshotThrottle throttle) throws IOException {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      check(file, path, throttle);
    } catch (FileSystemException e) {
      throw FileErrors.isDeviceError(e)
          ? new DamagedSnapshotException(path, "it cannot be read: " + e.getReason(), e)
          : e;
    }
  }

  private static void check(FileChannel file, Path path, SnapshotThrottle throttle)
      throws IOException {
    try {
      checksum(file, file.size(), throttle).verify(path);
    } catch (DamagedSnapshotException | ClosedChannelException e) {
      // An interruption of the thread does not mean that the file is damaged.
      throw e;
    } catch (IOException e) {
      throw new DamagedSnapshotException(path, "it cannot be read: " + e.getMessage(), e);
    }
  }

  private static SnapshotChecksum checksum(
      FileChannel file, long sizeWithFooter, SnapshotThrottle throttle) throws IOException {
    SnapshotChecksum checksum = new SnapshotChecksum(sizeWithFooter);
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    long length = file.size();
    for (long at = 0; at < length; at += buffer.limit()) {
      buffer.clear().limit((int) Math.min(BUFFER_BYTES, length - at));
      read(file, at, buffer);
      checksum.add(at, buffer);
      throttle.countAndPause(buffer.limit());
    }
    return checksum;
  }

  private static void read(FileChannel file, long from, ByteBuffer into) throws IOException {
    while (into.hasRemaining()) {
      if (file.read(into, from + into.position()) < 0) {
        throw new IOException("unexpected end of file");
      }
    }
    into.flip();
  }
}

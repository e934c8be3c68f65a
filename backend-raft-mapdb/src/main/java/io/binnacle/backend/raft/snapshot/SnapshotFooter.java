package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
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

  static final int BYTES = 3 * Long.BYTES;

  private static final int BUFFER_BYTES = 256 << 10;

  private SnapshotFooter() {}

  /// Appends the footer to a file, and returns when all of it is durable.
  static void append(Path path, SnapshotThrottle throttle) throws IOException {
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long length = file.size();
      ByteBuffer footer = ByteBuffer.allocate(BYTES);
      long checksum = complete(new SnapshotChecksum(), file, length, throttle);
      footer.putLong(MAGIC).putLong(length).putLong(checksum).flip();
      file.position(length);
      while (footer.hasRemaining()) {
        file.write(footer);
      }
      file.force(true);
    }
  }

  /// @throws DamagedSnapshotException when the file has changed since the footer was written
  static void check(Path path, SnapshotThrottle throttle) throws IOException {
    check(path, new SnapshotChecksum(), throttle);
  }

  /// @param begun the checksum of the file's first bytes, which are not read
  static void check(Path path, SnapshotChecksum begun, SnapshotThrottle throttle)
      throws IOException {
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      check(file, path, begun, throttle);
    }
  }

  private static void check(
      FileChannel file, Path path, SnapshotChecksum begun, SnapshotThrottle throttle)
      throws IOException {
    try {
      long length = file.size() - BYTES;
      if (length < 0) {
        throw new DamagedSnapshotException(path, "it has only " + file.size() + " bytes");
      }
      ByteBuffer footer = ByteBuffer.allocate(BYTES);
      read(file, length, footer);
      if (footer.getLong() != MAGIC || footer.getLong() != length) {
        throw new DamagedSnapshotException(path, "its footer is missing");
      }
      if (footer.getLong() != complete(begun, file, length, throttle)) {
        throw new DamagedSnapshotException(path, "its bytes do not match their checksum");
      }
    } catch (DamagedSnapshotException | ClosedChannelException e) {
      // An interruption of the thread does not mean that the file is damaged.
      throw e;
    } catch (IOException e) {
      throw new DamagedSnapshotException(path, "it cannot be read: " + e.getMessage(), e);
    }
  }

  /// Adds the bytes of the file that a checksum lacks, up to a length, and returns its value.
  private static long complete(
      SnapshotChecksum checksum, FileChannel file, long length, SnapshotThrottle throttle)
      throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    for (long at = checksum.length(); at < length; at += buffer.limit()) {
      buffer.clear().limit((int) Math.min(BUFFER_BYTES, length - at));
      read(file, at, buffer);
      checksum.append(buffer.duplicate());
      throttle.countAndPause(buffer.limit());
    }
    return checksum.value();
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

package io.binnacle.cli.command.data;

import io.binnacle.files.FileErrors;
import io.binnacle.spi.value.Bytes;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Holds the values of a command that converts a whole store: the first ones in the heap, and the
/// rest in a temporary file. The file disappears with the process, even if that is killed.
///
/// A failure of the file is thrown as an [UncheckedIOException] whose message is for the user. One
/// thread adds values; any may read them until the spool is closed.
final class ValueSpool implements AutoCloseable {
  /// The keys need most of the heap.
  private static final int VALUES_PART_OF_HEAP = 16;

  /// Beyond this, the file costs less than the garbage collector's copies.
  private static final long MAX_HEAP_BYTES = 64 << 20;

  /// Moving a shorter value would save less than its description takes.
  private static final int MIN_LENGTH = 128;

  private final Path directory;
  private long heapBytesLeft;
  private long fileBytes;
  private @Nullable FileChannel file;

  /// @param directory gets the file, if one is needed
  ValueSpool(Path directory) {
    this(
        directory,
        Math.min(MAX_HEAP_BYTES, Runtime.getRuntime().maxMemory() / VALUES_PART_OF_HEAP));
  }

  /// @param heapBytes how much stays in the heap
  ValueSpool(Path directory, long heapBytes) {
    this.directory = directory;
    this.heapBytesLeft = heapBytes;
  }

  /// Returns an equal value, which may be read from the file whenever it is needed.
  Bytes offload(Bytes value) {
    int length = value.lengthInMemory();
    if (length < MIN_LENGTH) {
      return value;
    }
    if (length <= heapBytesLeft) {
      heapBytesLeft -= length;
      return value;
    }
    byte[] array = value.unsafeArray();
    try {
      FileChannel channel = openFile();
      ByteBuffer buffer = ByteBuffer.wrap(array);
      while (buffer.hasRemaining()) {
        channel.write(buffer, fileBytes + buffer.position());
      }
      Spooled spooled = new Spooled(directory, channel, fileBytes, length, checksum(array));
      fileBytes += length;
      return Bytes.of(spooled);
    } catch (IOException e) {
      throw failure("write", directory, e);
    }
  }

  private FileChannel openFile() throws IOException {
    if (file == null) {
      // Only the owner can read it. On POSIX systems, it loses its name as soon as it is open.
      file =
          FileChannel.open(
              Files.createTempFile(directory, ".binnacle-values-", ".tmp"),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    }
    return file;
  }

  @Override
  public void close() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      // Nothing reads the values anymore, and the file ends with the process.
    }
  }

  private record Spooled(Path directory, FileChannel file, long position, int length, int crc)
      implements Bytes.Source {
    @Override
    public byte[] load() {
      byte[] array = new byte[length];
      ByteBuffer buffer = ByteBuffer.wrap(array);
      try {
        while (buffer.hasRemaining()) {
          if (file.read(buffer, position + buffer.position()) < 0) {
            throw new EOFException("it is truncated");
          }
        }
        if (checksum(array) != crc) {
          throw new IOException("it is damaged");
        }
        return array;
      } catch (IOException e) {
        throw failure("read", directory, e);
      }
    }
  }

  private static int checksum(byte[] array) {
    CRC32C crc = new CRC32C();
    crc.update(array);
    return (int) crc.getValue();
  }

  private static UncheckedIOException failure(String action, Path directory, IOException e) {
    return new UncheckedIOException(
        "cannot " + action + " a temporary file in " + directory + ": " + FileErrors.reason(e), e);
  }
}

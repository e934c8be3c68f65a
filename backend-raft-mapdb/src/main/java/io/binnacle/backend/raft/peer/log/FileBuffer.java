package io.binnacle.backend.raft.peer.log;

import io.binnacle.files.FileErrors;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Holds one file at a time, or a part of one, outside the heap. Used by one thread.
///
/// Files are copied, not mapped, because an I/O error while a checksum is computed over a mapping
/// crashes the JVM. The memory is reused, because new memory costs more than the copy.
public final class FileBuffer implements AutoCloseable {
  /// A multiple of the block sizes of common file systems, to which direct I/O must be aligned.
  private static final int DIRECT_ALIGNMENT = 1 << 20;

  private final OpenOption option;
  private final int alignment;
  private Arena arena = Arena.ofConfined();
  private ByteBuffer bytes = ByteBuffer.allocate(0);

  public FileBuffer() {
    this(StandardOpenOption.READ, 1);
  }

  private FileBuffer(OpenOption option, int alignment) {
    this.option = option;
    this.alignment = alignment;
  }

  /// Returns a buffer that bypasses the page cache if that works for a sample file. The cache would
  /// hide damage on the disk until the next reboot.
  public static FileBuffer direct(Path sample) {
    try {
      // By name, because the compiler's warning about the module jdk.unsupported cannot be
      // suppressed.
      OpenOption direct =
          (OpenOption)
              Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
      try (FileBuffer trial = new FileBuffer(direct, DIRECT_ALIGNMENT)) {
        trial.read(sample);
      }
      return new FileBuffer(direct, DIRECT_ALIGNMENT);
    } catch (ReflectiveOperationException | IOException | UnsupportedOperationException e) {
      return new FileBuffer();
    }
  }

  /// Returns the contents of a small file; empty if it is missing or
  /// [unreadable][UnreadableFileException].
  public static Optional<ByteString> readSmall(Path file) throws IOException {
    try (FileBuffer buffer = new FileBuffer()) {
      return Optional.of(ByteString.copyFrom(buffer.read(file, 0, 1 << 20)));
    } catch (NoSuchFileException | UnreadableFileException e) {
      return Optional.empty();
    }
  }

  /// Returns the contents of a file, which are valid until the next call.
  ByteBuffer read(Path file) throws IOException {
    return read(file, 0, 1 << 30);
  }

  /// The same for a part of a file. The position and the limit are whole MiB.
  public ByteBuffer read(Path file, long position, int maxBytes) throws IOException {
    try (FileChannel channel = FileChannel.open(file, option)) {
      int size = Math.clamp(channel.size() - position, 0, maxBytes);
      clear(Math.ceilDiv(size, alignment) * alignment);
      try {
        while (bytes.position() < size) {
          if (channel.read(bytes, position + bytes.position()) < 0) {
            break;
          }
        }
      } catch (ClosedChannelException interrupted) {
        throw interrupted;
      } catch (IOException e) {
        throw new UnreadableFileException(file, e);
      }
      return bytes.flip().asReadOnlyBuffer();
    } catch (FileSystemException e) {
      throw FileErrors.isDeviceError(e) || Files.isDirectory(file)
          ? new UnreadableFileException(file, e)
          : e;
    }
  }

  @SuppressWarnings("MustBeClosedChecker") // Closed here or by close.
  private void clear(int size) {
    if (size > bytes.capacity()) {
      arena.close();
      arena = Arena.ofConfined();
      bytes = arena.allocate(size, alignment).asByteBuffer();
    }
    bytes.clear().limit(size);
  }

  @Override
  public void close() {
    arena.close();
  }
}

package io.binnacle.backend.raft.peer.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Saves the index of the last applied log entry, as a [ChecksummedLine] of 16 hexadecimal digits.
/// At the next start, the file shows whether the end of the log was lost, which the log alone
/// cannot show. Ratis applies only entries that are on this member's own disk, and no later leader
/// can remove them.
///
/// The line is overwritten after each entry, but not forced: after a power failure it may have an
/// earlier index, which is still true. Thread-safe.
public final class LastIndexFile {
  private static final Logger LOG = LoggerFactory.getLogger(LastIndexFile.class);

  /// Releases up to 0.4.0 keep the index without a checksum, in the directory of the Raft group.
  private static final String FORMER_FILE = "reached";

  private final Path path;
  private long index;

  /// Not a channel, which an interrupt would close.
  private @Nullable RandomAccessFile file;

  /// @param directory the member's directory
  public LastIndexFile(Path directory, long index) {
    this.path = path(directory);
    this.index = index;
  }

  public static Path path(Path directory) {
    return directory.resolve("last-index");
  }

  /// Returns the index; empty if the file is missing or damaged.
  public static Optional<Long> read(Path directory) throws IOException {
    return ChecksummedLine.read(path(directory))
        .filter(text -> text.matches("[0-9a-f]{16}"))
        .map(HexFormat::fromHexDigitsToLong);
  }

  /// Returns the index that an earlier release has saved, if any.
  public static Optional<Long> readFormer(Path group) throws IOException {
    return FileBuffer.readSmall(group.resolve(FORMER_FILE))
        .map(text -> text.toStringUtf8().strip())
        .filter(text -> text.matches("[0-9]{1,18}"))
        .map(Long::parseLong);
  }

  public static void deleteFormer(Path group) throws IOException {
    Files.deleteIfExists(group.resolve(FORMER_FILE));
  }

  /// Opens the file, after replacing it unless it is intact.
  public synchronized void open() throws IOException {
    close();
    if (!isIntact()) {
      DamagedPath.replace(path, line()::writeTo);
    }
    file = new RandomAccessFile(path.toFile(), "rw");
  }

  public synchronized boolean isIntact() throws IOException {
    return FileBuffer.readSmall(path).equals(Optional.of(line()));
  }

  public synchronized void advance(long applied) {
    if (applied <= index) {
      return;
    }
    index = applied;
    try {
      if (file != null) {
        file.seek(0);
        file.write(line().toByteArray());
      }
    } catch (IOException e) {
      // The scrubber reports and replaces the file, which is not intact now.
      LOG.atDebug().setCause(e).log("failed to save the index of the last log entry");
    }
  }

  /// The length is fixed, so that one write replaces the line atomically.
  private ByteString line() {
    return ChecksummedLine.encode(HexFormat.of().toHexDigits(index));
  }

  public synchronized void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}

package io.binnacle.backend.raft.peer.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Saves how far the log has reached. At the next start, the file shows whether the end of the log
/// was lost, which the log alone cannot show. It is a [ChecksummedLine] with three numbers of 16
/// hexadecimal digits: the last applied entry, the last entry acknowledged to a leader, and the
/// term of that acknowledgment. Only a later leader can remove an acknowledged entry, and none an
/// applied one.
///
/// The line is overwritten each time, but not forced: after a power failure it may have earlier
/// numbers, which are still true. Thread-safe.
public final class LastIndexFile {
  private static final Logger LOG = LoggerFactory.getLogger(LastIndexFile.class);

  /// Releases up to 0.4.0 keep the index without a checksum, in the directory of the Raft group.
  private static final String FORMER_FILE = "reached";

  private final Path path;
  private long applied;
  private long acknowledged;
  private long term;

  /// Not a channel, which an interrupt would close.
  private @Nullable RandomAccessFile file;

  /// Reads the file in a member's directory. A missing or damaged one shows no entries.
  public LastIndexFile(Path directory) throws IOException {
    this.path = path(directory);
    long[] numbers =
        ChecksummedLine.read(path)
            .filter(text -> text.matches("[0-9a-f]{16}( [0-9a-f]{16}){2}"))
            .map(
                text ->
                    Stream.of(text.split(" ", -1))
                        .mapToLong(HexFormat::fromHexDigitsToLong)
                        .toArray())
            .orElse(new long[] {-1, -1, 0});
    this.applied = numbers[0];
    this.acknowledged = numbers[1];
    this.term = numbers[2];
  }

  public static Path path(Path directory) {
    return directory.resolve("last-index");
  }

  /// Returns an entry that the member must have; -1 for none.
  public synchronized long index(long currentTerm) {
    return currentTerm == term ? Math.max(applied, acknowledged) : applied;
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
      ReplacementFile.replace(path, line()::writeTo);
    }
    file = new RandomAccessFile(path.toFile(), "rw");
  }

  public synchronized boolean isIntact() throws IOException {
    return FileBuffer.readSmall(path).equals(Optional.of(line()));
  }

  public synchronized void setApplied(long index) {
    if (index > applied) {
      applied = index;
      write();
    }
  }

  /// Called before the acknowledgment is sent.
  public synchronized void setAcknowledged(long currentTerm, long index) {
    if (currentTerm > term || (currentTerm == term && index > acknowledged)) {
      term = currentTerm;
      acknowledged = index;
      write();
    }
  }

  private void write() {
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
    HexFormat hex = HexFormat.of();
    return ChecksummedLine.encode(
        String.join(
            " ", hex.toHexDigits(applied), hex.toHexDigits(acknowledged), hex.toHexDigits(term)));
  }

  public synchronized void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}

package io.binnacle.backend.raft.peer.log;

import io.binnacle.files.DurableDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// A file of the Raft log. It contains a header, the entries one after the other, and zeros up to
/// the end. Ratis names it by the indices of its first and last entries. The open file, to which
/// entries are appended, has no last index yet.
///
/// @param last the index of the last entry; empty for the open file
public record LogFile(Path path, long first, Optional<Long> last) {
  private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
  private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");
  private static final ByteBuffer HEADER =
      ByteBuffer.wrap("RaftLog1".getBytes(StandardCharsets.US_ASCII)).asReadOnlyBuffer();

  static final int HEADER_BYTES = HEADER.remaining();

  /// The size of a sector. A disk writes a sector completely or not at all.
  private static final int SECTOR_BYTES = 512;

  private static final ByteBuffer ZEROS = ByteBuffer.allocate(8 * SECTOR_BYTES).asReadOnlyBuffer();

  /// The range of the complete entries in a file.
  ///
  /// @param next the index that the next entry would have
  /// @param firstTerm the term of the first entry; 0 when there is none
  /// @param lastTerm the term of the last entry; 0 when there is none
  record Extent(long next, long firstTerm, long lastTerm) {}

  /// The result of examining a file.
  sealed interface Finding {
    /// The entries before the first one that cannot be read.
    Extent extent();
  }

  /// The file contains only complete entries, followed by zeros.
  record IntactFile(Extent extent) implements Finding {}

  /// The last complete entry is followed by an entry that was only partly written.
  ///
  /// @param length the length of the file without the partly written entry
  record TornFile(int length, Extent extent) implements Finding {}

  /// An entry that was written completely has changed since.
  record DamagedFile(String damage, Extent extent) implements Finding {
    static DamagedFile at(int position, Extent extent) {
      return new DamagedFile(
          "entry %d at byte %d does not match what was written".formatted(extent.next(), position),
          extent);
    }
  }

  /// The end of a damaged file, from an entry after the damage.
  ///
  /// @param position where that entry begins
  /// @param first its index
  /// @param finding the result of examining only this part
  record Tail(LogFile file, int position, long first, Finding finding) {}

  /// Returns the log file at a path; empty if its name is not that of a log file.
  public static Optional<LogFile> of(Path path) {
    String name = path.getFileName().toString();
    Matcher closed = CLOSED.matcher(name);
    if (closed.matches()) {
      return Optional.of(
          new LogFile(
              path, Long.parseLong(closed.group(1)), Optional.of(Long.parseLong(closed.group(2)))));
    }
    Matcher open = OPEN.matcher(name);
    return open.matches()
        ? Optional.of(new LogFile(path, Long.parseLong(open.group(1)), Optional.empty()))
        : Optional.empty();
  }

  static Path pathIn(Path directory, long first, Optional<Long> last) {
    return directory.resolve(
        last.isPresent() ? "log_" + first + "-" + last.get() : "log_inprogress_" + first);
  }

  /// Lists the log files in a directory in the order of their entries; none if it does not exist.
  public static List<LogFile> list(Path directory) throws IOException {
    return DurableDirectory.list(directory).stream()
        .map(LogFile::of)
        .flatMap(Optional::stream)
        .sorted(Comparator.comparingLong(LogFile::first))
        .toList();
  }

  /// Takes the entries of a log in their order.
  interface EntryConsumer {
    void accept(LogEntryProto entry) throws IOException;
  }

  /// Reads the entries from a position up to the first one that is damaged or incomplete.
  void readEntries(int position, EntryConsumer consumer) throws IOException {
    readEntries(position, LogFrame::at, consumer);
  }

  /// Reads all that looks like an intact entry. Within a damaged entry, that may be a part of a
  /// client's value, so the result is only good for a report.
  void scanEntries(EntryConsumer consumer) throws IOException {
    readEntries(0, LogFrame::search, consumer);
  }

  private void readEntries(
      int position,
      BiFunction<ByteBuffer, Integer, Optional<LogFrame>> finder,
      EntryConsumer consumer)
      throws IOException {
    try (FileBuffer buffer = new FileBuffer()) {
      ByteBuffer bytes = buffer.read(path);
      Optional<LogFrame> frame = finder.apply(bytes, position);
      while (frame.isPresent()) {
        LogFrame.Length length = LogFrame.length(bytes, frame.get().start()).orElseThrow();
        byte[] entry = new byte[length.bytes()];
        bytes.get(length.body(), entry);
        consumer.accept(LogEntryProto.parseFrom(entry));
        frame = finder.apply(bytes, frame.get().end());
      }
    }
  }

  boolean mayHaveEntryAfter(long index) throws IOException {
    AtomicLong highest = new AtomicLong(-1);
    try {
      scanEntries(entry -> highest.accumulateAndGet(entry.getIndex(), Math::max));
      return highest.get() > index;
    } catch (UnreadableFileException e) {
      return true;
    }
  }

  /// Describes the damage in the entries up to an index, if there is any. Later entries may be
  /// written or truncated meanwhile.
  public Optional<String> findDamage(long upTo, FileBuffer buffer) throws IOException {
    Finding finding = examine(buffer);
    return finding.extent().next() > Math.min(upTo, last.orElse(upTo))
        ? Optional.empty()
        : Optional.of(describe(finding));
  }

  /// Describes the damage of a file that does not end as it should.
  static String describe(Finding finding) {
    return switch (finding) {
      case IntactFile(Extent extent) -> "it ends before entry " + extent.next();
      case TornFile(int length, _) -> "it ends in the middle of an entry, at byte " + length;
      case DamagedFile(String damage, _) -> damage;
    };
  }

  /// Finds the part of the file that begins with the last entry of a snapshot, or else with the
  /// next.
  Optional<Tail> findTail(long snapshotIndex, FileBuffer buffer) throws IOException {
    ByteBuffer bytes;
    try {
      bytes = buffer.read(path);
    } catch (UnreadableFileException e) {
      return Optional.empty();
    }
    Optional<LogFrame> frame = LogFrame.search(bytes, 0);
    while (frame.isPresent() && frame.get().index() < snapshotIndex) {
      frame = LogFrame.search(bytes, frame.get().end());
    }
    return frame
        .filter(found -> found.index() <= snapshotIndex + 1)
        .map(
            found ->
                new Tail(
                    this,
                    found.start(),
                    found.index(),
                    examine(bytes, found.start(), found.index())));
  }

  /// Replaces this file with one that has only the tail. After a crash between the two steps, the
  /// file is again a damaged one with that tail.
  void keepOnly(Tail tail) throws IOException {
    try (FileBuffer buffer = new FileBuffer()) {
      ByteBuffer bytes = buffer.read(path).position(tail.position());
      if (tail.finding() instanceof TornFile torn) {
        bytes.limit(torn.length());
      }
      byte[] contents =
          ByteBuffer.allocate(HEADER_BYTES + bytes.remaining())
              .put(HEADER.duplicate())
              .put(bytes)
              .array();
      ReplacementFile.replace(path, out -> out.write(contents));
    }
    DurableDirectory.move(path, pathIn(path.resolveSibling(""), tail.first(), last));
  }

  /// Reads the whole file, and checks every entry.
  Finding examine(FileBuffer buffer) throws IOException {
    Extent none = new Extent(first, 0, 0);
    try {
      ByteBuffer bytes = buffer.read(path);
      return bytes.limit() >= HEADER_BYTES && bytes.slice(0, HEADER_BYTES).equals(HEADER)
          ? examine(bytes, HEADER_BYTES, first)
          : tornOrDamaged(bytes, 0, usedLength(bytes), none);
    } catch (UnreadableFileException e) {
      return new DamagedFile(e.reason(), none);
    }
  }

  private static Finding examine(ByteBuffer bytes, int start, long first) {
    int used = usedLength(bytes);
    int position = start;
    long next = first;
    long firstTerm = 0;
    long lastTerm = 0;
    Optional<LogFrame> frame = LogFrame.at(bytes, position);
    while (frame.isPresent() && frame.get().index() == next && frame.get().term() >= lastTerm) {
      lastTerm = frame.get().term();
      firstTerm = firstTerm == 0 ? lastTerm : firstTerm;
      position = frame.get().end();
      next++;
      frame = LogFrame.at(bytes, position);
    }
    Extent extent = new Extent(next, firstTerm, lastTerm);
    return used <= position ? new IntactFile(extent) : tornOrDamaged(bytes, position, used, extent);
  }

  /// Distinguishes a partly written entry from a damaged one, at a position where no entry can be
  /// read.
  private static Finding tornOrDamaged(ByteBuffer bytes, int position, int used, Extent extent) {
    if (used == 0) {
      return new TornFile(0, extent);
    }
    return LogFrame.search(bytes, position).isEmpty() && isTornEntry(bytes, position, used)
        ? new TornFile(position, extent)
        : DamagedFile.at(position, extent);
  }

  /// Returns whether a part of the entry was never written: the entry continues beyond the end of
  /// the file, or a sector of it still has the zeros that the file was filled with.
  private static boolean isTornEntry(ByteBuffer bytes, int position, int used) {
    // If only the length of an entry is wrong, the entry is damaged. Its checksum may end with
    // zeros, which cannot be told from the zeros after the entry, so several ends are tried.
    for (int end = used; end < Math.min(used + Integer.BYTES, bytes.limit() + 1); end++) {
      if (LogFrame.isValidExceptLength(bytes, position, end)) {
        return false;
      }
    }
    Optional<LogFrame.Length> length = LogFrame.length(bytes, position);
    if (length.isEmpty()) {
      // Perhaps not even the length of the entry was written completely.
      return LogFrame.endsWithinLength(bytes, position)
          || (used > sectorEnd(position) && allZeros(bytes, position, sectorEnd(position)));
    }
    if (length.get().frameEnd() > bytes.limit()) {
      return true;
    }
    int end = (int) length.get().frameEnd();
    for (int from = position; from < end; from = sectorEnd(from)) {
      if (allZeros(bytes, from, Math.min(sectorEnd(from), end))) {
        return true;
      }
    }
    return false;
  }

  private static int sectorEnd(int position) {
    return position - position % SECTOR_BYTES + SECTOR_BYTES;
  }

  private static boolean allZeros(ByteBuffer bytes, int from, int to) {
    for (int at = from; at < to; at++) {
      if (bytes.get(at) != 0) {
        return false;
      }
    }
    return true;
  }

  /// Returns the position where the zeros at the end of the file begin.
  private static int usedLength(ByteBuffer bytes) {
    int end = bytes.limit();
    // The open file ends with megabytes of zeros.
    int block = ZEROS.remaining();
    while (end >= block && bytes.slice(end - block, block).equals(ZEROS)) {
      end -= block;
    }
    while (end > 0 && bytes.get(end - 1) == 0) {
      end--;
    }
    return end;
  }
}

package io.binnacle.backend.h2.log;

import io.binnacle.files.DurableDirectory;
import io.binnacle.files.Fsync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The store's write-ahead log: an append-only log of frames in a few files. A frame is on the disk
/// when `append` returns, and is applied to the H2 tables later. A file is deleted when the tables
/// contain all its frames.
///
/// Each file is filled with zeros and forced before its first frame. A later force then has no
/// metadata to write, which halves its time. Only one thread may call `append`; the other methods
/// are thread-safe. The thread that appends must never be interrupted, since that closes the
/// channel.
public final class Journal implements AutoCloseable {
  /// The value of `appliedFrame` when the tables contain no frame yet.
  public static final long NONE_APPLIED = 0;

  private static final int SEGMENT_BYTES = 8 << 20;

  private final Path directory;

  /// The files by the numbers of their first frames. Guarded by itself.
  private final TreeMap<Long, Path> segments = new TreeMap<>();

  private @Nullable FileChannel channel;
  private long position;
  private long capacity;
  private volatile long lastFrame;

  /// Whether the next frame begins a new file.
  private volatile boolean newFileRequested;

  private volatile long lastForceNanos;

  private Journal(Path directory) {
    this.directory = directory;
  }

  /// An open journal, and its frames that the tables do not contain yet.
  public record OpenResult(Journal journal, List<Frame> unappliedFrames) {}

  /// Opens the journal and reads the frames that the tables do not contain yet.
  ///
  /// @param tablesFile the file of the tables, named in the error if it is incomplete
  /// @param appliedFrame the last frame that was applied to the tables
  /// @throws DamagedFileException when an acknowledged frame is missing or damaged; nothing is
  ///   changed then
  public static OpenResult open(Path directory, Path tablesFile, long appliedFrame)
      throws IOException {
    Files.createDirectories(directory);
    Scan scan = read(directory, tablesFile, appliedFrame);
    for (Map.Entry<Path, Long> entry : scan.tornFiles()) {
      try (FileChannel file = FileChannel.open(entry.getKey(), StandardOpenOption.WRITE)) {
        file.truncate(entry.getValue());
        file.force(true);
      }
    }
    Journal journal = new Journal(directory);
    journal.segments.putAll(scan.segments());
    journal.lastFrame = scan.lastFrame();
    return new OpenResult(journal, scan.unappliedFrames());
  }

  /// The contents of the files.
  ///
  /// @param unappliedFrames the frames that the tables do not contain yet
  /// @param tornFiles the files that end with an incompletely written frame, each with the position
  ///   of that frame
  private record Scan(
      NavigableMap<Long, Path> segments,
      List<Frame> unappliedFrames,
      List<Map.Entry<Path, Long>> tornFiles,
      long lastFrame) {}

  /// Reads all files without changing them, and returns the frames that the tables do not contain
  /// yet.
  ///
  /// @throws DamagedFileException as [#open]
  public static List<Frame> verify(Path directory, Path tablesFile, long appliedFrame)
      throws IOException {
    return read(directory, tablesFile, appliedFrame).unappliedFrames();
  }

  private static NavigableMap<Long, Path> segments(Path directory) throws IOException {
    TreeMap<Long, Path> segments = new TreeMap<>();
    for (Path file : DurableDirectory.list(directory)) {
      if (Segment.isSegment(file)) {
        segments.put(Segment.firstFrame(file), file);
      }
    }
    return segments;
  }

  private static Scan read(Path directory, Path tablesFile, long appliedFrame) throws IOException {
    NavigableMap<Long, Path> segments = segments(directory);
    List<Frame> unappliedFrames = new ArrayList<>();
    List<Map.Entry<Path, Long>> tornFiles = new ArrayList<>();
    long expected = segments.isEmpty() ? appliedFrame + 1 : segments.firstKey();
    // A file is deleted only after the tables contain all its frames, and the newest file never.
    if (expected > appliedFrame + 1) {
      throw new DamagedFileException(
          tablesFile,
          "it ends at frame " + appliedFrame + ", but once contained frame " + (expected - 1));
    }
    if (segments.isEmpty() && appliedFrame > 0) {
      throw new DamagedFileException(directory, "its newest file is missing");
    }
    for (Path file : segments.values()) {
      if (Segment.firstFrame(file) != expected) {
        throw new DamagedFileException(file, "frame " + expected + " is missing before it");
      }
      Segment.Contents contents = Segment.read(file);
      for (Frame frame : contents.frames()) {
        if (frame.number() > appliedFrame) {
          unappliedFrames.add(frame);
        }
      }
      expected += contents.frames().size();
      boolean isLast = file.equals(segments.lastEntry().getValue());
      if (contents.hasTornEnd()) {
        if (!isLast) {
          throw new DamagedFileException(file, "its last frame is incomplete");
        }
        tornFiles.add(Map.entry(file, contents.end()));
      }
    }
    if (expected - 1 < appliedFrame) {
      throw new DamagedFileException(
          directory,
          "it ends at frame " + (expected - 1) + ", but the tables contain frame " + appliedFrame);
    }
    return new Scan(segments, unappliedFrames, tornFiles, expected - 1);
  }

  /// Returns whether a directory holds files of a journal.
  public static boolean exists(Path directory) throws IOException {
    return DurableDirectory.list(directory).stream().anyMatch(Segment::isSegment);
  }

  /// Returns the number of the last frame.
  public long lastFrame() {
    return lastFrame;
  }

  /// Begins a new file with the next frame, so that the earlier ones can be deleted.
  public void requestNewFile() {
    newFileRequested = true;
  }

  /// Returns the number of the first frame that is still in a file; 0 when there is no file.
  public long firstFrame() {
    synchronized (segments) {
      return segments.isEmpty() ? 0 : segments.firstKey();
    }
  }

  /// Returns how long the last force took.
  public long lastForceNanos() {
    return lastForceNanos;
  }

  /// Reserves space for the next frame. When this fails, nothing was written.
  public void reserve(ByteBuffer frame) throws IOException {
    if (channel != null && position + frame.remaining() <= capacity && !newFileRequested) {
      return;
    }
    newFileRequested = false;
    if (channel != null) {
      channel.close();
      channel = null;
    }
    Path file = directory.resolve(Segment.name(lastFrame + 1));
    long bytes = Math.max(SEGMENT_BYTES, frame.remaining());
    FileChannel next =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    try {
      ByteBuffer zeros = ByteBuffer.allocateDirect(1 << 18);
      for (long filled = 0; filled < bytes; filled += zeros.clear().remaining()) {
        writeFully(next, zeros.clear().limit((int) Math.min(1 << 18, bytes - filled)), filled);
      }
      next.force(true);
      Fsync.force(directory);
    } catch (IOException e) {
      next.close();
      Files.deleteIfExists(file);
      throw e;
    }
    channel = next;
    position = 0;
    capacity = bytes;
    synchronized (segments) {
      segments.put(lastFrame + 1, file);
    }
  }

  public static ByteBuffer encode(Frame frame) throws IOException {
    return Segment.encode(frame);
  }

  /// Writes a frame for which space was reserved, and forces it to the disk. When this fails, the
  /// frame may or may not be on the disk, and the journal must not be used again.
  public void append(ByteBuffer frame) throws IOException {
    FileChannel currentFile = channel;
    if (currentFile == null) {
      throw new IOException("no space was reserved");
    }
    int length = frame.remaining();
    long number = lastFrame + 1;
    writeFully(currentFile, frame, position);
    long began = System.nanoTime();
    currentFile.force(false);
    lastForceNanos = System.nanoTime() - began;
    position += length;
    lastFrame = number;
  }

  /// Reads frames from the files again.
  ///
  /// @param first the number of the first frame; it must be later than the tables' last checkpoint,
  ///   whose frames may be deleted
  /// @param last the number of the last frame; it must have been appended
  public List<Frame> frames(long first, long last) throws IOException {
    List<Path> files;
    synchronized (segments) {
      files = List.copyOf(segments.tailMap(segments.floorKey(first)).values());
    }
    List<Frame> frames = new ArrayList<>();
    for (Path file : files) {
      for (Frame frame : Segment.read(file).frames()) {
        if (frame.number() >= first && frame.number() <= last) {
          frames.add(frame);
        }
      }
    }
    if (frames.size() != last - first + 1) {
      throw new IOException(directory + " is missing some of the frames " + first + " to " + last);
    }
    return frames;
  }

  /// Deletes the files that contain no frames after `frame`.
  public void deleteFramesUpTo(long frame) throws IOException {
    List<Path> obsolete = new ArrayList<>();
    synchronized (segments) {
      while (segments.size() > 1 && segments.higherKey(segments.firstKey()) <= frame + 1) {
        obsolete.add(segments.pollFirstEntry().getValue());
      }
    }
    for (Path file : obsolete) {
      Files.deleteIfExists(file);
    }
  }

  /// Returns the size of the files.
  public long bytesOnDisk() throws IOException {
    List<Path> files;
    synchronized (segments) {
      files = List.copyOf(segments.values());
    }
    long bytes = 0;
    for (Path file : files) {
      if (Files.exists(file)) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }

  private static void writeFully(FileChannel channel, ByteBuffer buffer, long position)
      throws IOException {
    long at = position;
    while (buffer.hasRemaining()) {
      at += channel.write(buffer, at);
    }
  }
}

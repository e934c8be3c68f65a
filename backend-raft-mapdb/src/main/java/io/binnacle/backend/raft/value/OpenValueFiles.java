package io.binnacle.backend.raft.value;

import io.binnacle.memory.HeapPlan;
import io.binnacle.mvcc.ValueCache;
import io.binnacle.spi.value.Bytes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The open files of one member's values. Thread-safe.
///
/// A file is deleted when a newer snapshot has all values that the store still needs. But a slow
/// client or a controller may hold a value that the store has compacted, so the file stays open,
/// and its disk space in use, until [#closeDeleted] can do without it. For the same reason, closing
/// the store closes no file; the garbage collector does.
public final class OpenValueFiles {
  /// Whether values are read from files at all. Windows cannot delete a file that is open.
  public static final boolean SUPPORTED = File.separatorChar == '/';

  private static final Logger LOG = LoggerFactory.getLogger(OpenValueFiles.class);

  /// A shorter value stays in the heap, since one in a file needs about 100 bytes there too.
  private static final int MIN_LENGTH = 256;

  /// A deleted file stays open while more than this part of it is in use.
  private static final int PART_IN_USE = 8;

  /// Deleted files may take as much disk space as the others, and at least this much.
  private static final long MIN_DELETED_BYTES = 1 << 30;

  private final long heapBytes;
  private final ValueCache cache;
  private final BiConsumer<Path, IOException> whenUnreadable;
  private final Set<ValueFile> current = ConcurrentHashMap.newKeySet();

  /// The files that are deleted and still open. Guarded by this, like the fields below.
  private final List<ValueFile> deleted = new ArrayList<>();

  /// Where the values were that had to move to the heap.
  private final List<ValueLocation> evacuated = new ArrayList<>();

  /// The size of the deleted files that the last forced garbage collection could not free.
  private long neededBytes;

  /// @param whenUnreadable called when a value cannot be read, by the thread that needs it
  public OpenValueFiles(BiConsumer<Path, IOException> whenUnreadable) {
    this(HeapPlan.STORE_VALUES.bytes() / 2, whenUnreadable);
  }

  OpenValueFiles(long heapBytes, BiConsumer<Path, IOException> whenUnreadable) {
    this.heapBytes = heapBytes;
    this.cache = new ValueCache(heapBytes);
    this.whenUnreadable = whenUnreadable;
  }

  /// Returns the same contents as a value that can move to a file, unless they are too short.
  public static Bytes movable(Bytes value) {
    return leavesHeap(value.length()) ? Bytes.of(new StoredValue(value.unsafeArray())) : value;
  }

  static boolean leavesHeap(int length) {
    return SUPPORTED && length >= MIN_LENGTH;
  }

  /// Opens a file that will not change any more.
  ///
  /// @param pieceBytes the length of the pieces into which the file splits longer values
  public ValueFile open(Path path, int pieceBytes) throws IOException {
    ValueFile file = new ValueFile(path, pieceBytes, cache, whenUnreadable);
    if (SUPPORTED) {
      current.add(file);
    } else {
      file.evacuateAndClose();
    }
    return file;
  }

  /// Reports a file whose values cannot be located.
  public void reportUnreadable(Path file, IOException cause) {
    whenUnreadable.accept(file, cause);
  }

  /// Closes the deleted files of which little is in use, after moving that to the heap.
  ///
  /// Only the garbage collector can tell that a value is no longer in use, and it may not look for
  /// a long time, since these values take so little of the heap. So if the remaining files take too
  /// much disk space, this method requests a collection.
  ///
  /// @param usableBytes the free space on the disk
  public synchronized void closeDeleted(long usableBytes) {
    findDeleted();
    closeIfUsedAtMost(PART_IN_USE);
    long deletedBytes = size(deleted);
    neededBytes = Math.min(neededBytes, deletedBytes);
    long allowed = Math.min(Math.max(size(current), MIN_DELETED_BYTES), usableBytes);
    if (deletedBytes > allowed && deletedBytes - neededBytes > Math.min(neededBytes, usableBytes)) {
      collectGarbage();
      closeIfUsedAtMost(PART_IN_USE);
      neededBytes = size(deleted);
    }
  }

  /// Closes all deleted files now, except those whose values in use do not fit into the heap.
  public synchronized void closeAllDeleted() {
    findDeleted();
    closeIfUsedAtMost(PART_IN_USE);
    if (!deleted.isEmpty()) {
      collectGarbage();
      closeIfUsedAtMost(/* part= */ 1);
    }
    if (!deleted.isEmpty()) {
      LOG.atWarn()
          .addKeyValue("files", deleted.stream().map(ValueFile::path).toList())
          .log(
              "deleted files keep their contents while old values in them are in use; restart the"
                  + " server to release them now");
    }
  }

  private void collectGarbage() {
    LOG.atInfo()
        .addKeyValue("bytes", size(deleted))
        .log("running a garbage collection to free the disk space of deleted files");
    cache.clear(); // It would keep values reachable.
    System.gc();
  }

  private void findDeleted() {
    for (ValueFile file : List.copyOf(current)) {
      if (Files.notExists(file.path())) {
        current.remove(file);
        deleted.add(file);
        cache.clear(); // It would keep the file's values reachable.
      } else {
        file.forgetUnusedIfMany();
      }
    }
    deleted.sort(Comparator.comparingLong(ValueFile::size).reversed());
  }

  /// Closes the deleted files of which at most `1 / part` is in use, as far as the heap has room.
  private void closeIfUsedAtMost(int part) {
    evacuated.removeIf(location -> !location.isValueInHeap());
    long room = heapBytes - evacuated.stream().mapToLong(ValueLocation::length).sum();
    for (ValueFile file : List.copyOf(deleted)) {
      long inUse = file.bytesInUse();
      if (inUse <= Math.min(room, file.size() / part)) {
        evacuated.addAll(file.evacuateAndClose());
        deleted.remove(file);
        room -= inUse;
      }
    }
  }

  /// Returns the disk space that deleted files still take.
  synchronized long deletedBytes() {
    return size(deleted);
  }

  private static long size(Iterable<ValueFile> files) {
    long bytes = 0;
    for (ValueFile file : files) {
      bytes += file.size();
    }
    return bytes;
  }
}

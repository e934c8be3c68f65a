package io.binnacle.backend.raft.value;

import io.binnacle.mvcc.ValueCache;
import io.binnacle.spi.value.Bytes;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/// An open snapshot or log file from which values are read by position. The file no longer changes,
/// and stays readable after it is deleted. Thread-safe.
public final class ValueFile {
  /// A large file is opened several times, so that as many values can be read at once.
  private static final int MAX_READERS = 8;

  private static final long BYTES_PER_READER = 32 << 20;

  /// How many locations show whether it is worth looking at all of them.
  private static final int SAMPLE_SIZE = 64;

  private final Path path;
  private final int pieceBytes;
  private final long size;
  private final ValueCache cache;
  private final BiConsumer<Path, IOException> whenUnreadable;

  /// Each is guarded by itself. Not a channel, which the interrupt of one reading thread closes for
  /// all, and not a mapping, which turns an I/O error into a signal.
  private final List<RandomAccessFile> readers = new ArrayList<>();

  /// Guarded by this, like the next field.
  private final ArrayList<ValueLocation> locations = new ArrayList<>();

  private boolean isClosed;

  ValueFile(
      Path path, int pieceBytes, ValueCache cache, BiConsumer<Path, IOException> whenUnreadable)
      throws IOException {
    this.path = path;
    this.pieceBytes = pieceBytes;
    this.size = Files.size(path);
    this.cache = cache;
    this.whenUnreadable = whenUnreadable;
    try {
      while (readers.size() < Math.clamp(size / BYTES_PER_READER, 1, MAX_READERS)) {
        readers.add(new RandomAccessFile(path.toFile(), "r"));
      }
    } catch (IOException e) {
      closeReaders();
      throw e;
    }
  }

  /// Returns a value that was just read from this file, without keeping its contents in the heap.
  ///
  /// @param positions the position of each piece of the value
  public Bytes value(ByteBuffer contents, long[] positions) {
    if (OpenValueFiles.leavesHeap(contents.remaining())) {
      StoredValue value = new StoredValue(contents);
      if (moveHere(value, positions)) {
        return Bytes.of(value);
      }
    }
    byte[] array = new byte[contents.remaining()];
    contents.get(contents.position(), array);
    return Bytes.wrap(array);
  }

  /// Lets a value be read from this file, which has its contents.
  ///
  /// @param positions the position of each piece of the value
  /// @return false if the file is closed, so that the value stays where it is
  public synchronized boolean moveHere(StoredValue value, long[] positions) {
    if (isClosed) {
      return false;
    }
    ValueLocation location = new ValueLocation(value, this, positions);
    locations.add(location);
    value.moveTo(location);
    return true;
  }

  void read(long[] positions, byte[] target, int start, int length) throws IOException {
    RandomAccessFile reader =
        readers.get((int) (Thread.currentThread().threadId() % readers.size()));
    synchronized (reader) {
      int offset = 0;
      for (long position : positions) {
        int bytes = Math.min(pieceBytes, length - offset);
        reader.seek(position);
        try {
          reader.readFully(target, start + offset, bytes);
        } catch (EOFException e) {
          throw new IOException("it is truncated before byte " + (position + bytes), e);
        }
        offset += bytes;
      }
    }
  }

  /// Reports that a value cannot be read, and returns the exception for its reader.
  UncheckedIOException failure(IOException cause) {
    whenUnreadable.accept(path, cause);
    return new UncheckedIOException("cannot read " + path + ": " + cause.getMessage(), cause);
  }

  ValueCache cache() {
    return cache;
  }

  Path path() {
    return path;
  }

  long size() {
    return size;
  }

  /// Forgets the values that have moved on or were collected, and returns the size of the others.
  synchronized long bytesInUse() {
    forgetUnused();
    return locations.stream().mapToLong(ValueLocation::length).sum();
  }

  /// Forgets the values that have moved on or were collected, if a sample shows that they are at
  /// least an eighth of all. A snapshot can have millions, and few change in a store at rest.
  synchronized void forgetUnusedIfMany() {
    int sampled = Math.min(SAMPLE_SIZE, locations.size());
    long unused =
        IntStream.range(0, sampled)
            .filter(i -> locations.get((int) ((long) i * locations.size() / sampled)).isUnused())
            .count();
    if (unused * 8 >= sampled) {
      forgetUnused();
    }
  }

  private void forgetUnused() {
    if (locations.removeIf(ValueLocation::isUnused)) {
      locations.trimToSize();
    }
  }

  /// Returns how many locations take memory, including unused ones.
  synchronized int locationCount() {
    return locations.size();
  }

  /// Moves the remaining values to the heap, and closes the file.
  ///
  /// @return the former locations of these values, which still refer to them
  synchronized List<ValueLocation> evacuateAndClose() {
    for (ValueLocation location : locations) {
      StoredValue value = location.get();
      if (value != null) {
        try {
          value.moveToHeapFrom(location);
        } catch (UncheckedIOException reported) {
          // The value is unreadable whether or not the file stays open.
        }
      }
    }
    List<ValueLocation> former = List.copyOf(locations);
    locations.clear();
    isClosed = true;
    closeReaders();
    return former;
  }

  private void closeReaders() {
    for (RandomAccessFile reader : readers) {
      synchronized (reader) {
        try {
          reader.close();
        } catch (IOException e) {
          // Nothing was written, so nothing is lost.
        }
      }
    }
  }
}

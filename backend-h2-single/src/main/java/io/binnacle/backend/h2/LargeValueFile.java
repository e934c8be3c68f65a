package io.binnacle.backend.h2;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/// A temporary file of values. A value stays in the file for as long as the object that reads it is
/// reachable.
///
/// The file is deleted as soon as it is open, so that its space is freed when the process ends,
/// even by a crash. The place of a value that is no longer reachable is reused after a garbage
/// collection. Thread-safe.
final class LargeValueFile {
  /// Frees the places of unreachable values, with one thread for all files.
  private static final Cleaner CLEANER =
      Cleaner.create(Thread.ofPlatform().daemon().name("store-values").factory());

  /// The number of values that can be read at the same time: the file is opened once for each.
  private static final int READERS = 4;

  /// The size of each place is a multiple of this, so that a free place fits more values.
  private static final int BLOCK_BYTES = 4096;

  /// Values are moved together only if more than this is free in the file.
  private static final long MAX_FREE_BYTES = 16 << 20;

  /// The position of a value in the file.
  private static final class Place {
    private final int length;

    /// Guarded by [#placeLock].
    private long offset;

    Place(int length, long offset) {
      this.length = length;
      this.offset = offset;
    }

    long allocatedBytes() {
      return roundUpToBlocks(length);
    }
  }

  /// Reads a value. When this object is no longer reachable, [#CLEANER] frees the place of the
  /// value.
  private final class Reader implements Supplier<byte[]> {
    private final Place place;

    Reader(Place place) {
      this.place = place;
    }

    @Override
    public byte[] get() {
      try {
        return read(place);
      } finally {
        Reference.reachabilityFence(this);
      }
    }
  }

  // Not channels: the interrupt of a thread that reads would close the channel for all.
  private final RandomAccessFile writer;
  private final List<RandomAccessFile> readers = new ArrayList<>(READERS);

  /// Held for reading while a value is read, and for writing while it gets another place.
  private final ReentrantReadWriteLock placeLock = new ReentrantReadWriteLock();

  /// Guarded by this object's monitor, like the next field and all writes to the file.
  private final RangeAllocator allocator = new RangeAllocator();

  private final TreeMap<Long, Place> byOffset = new TreeMap<>();

  LargeValueFile(Path path) throws IOException {
    Files.deleteIfExists(path);
    writer = new RandomAccessFile(path.toFile(), "rw");
    for (int i = 0; i < READERS; i++) {
      readers.add(new RandomAccessFile(path.toFile(), "r"));
    }
    try {
      Files.delete(path);
    } catch (IOException e) {
      // Windows keeps the names of open files. The next start deletes it.
    }
  }

  /// Adds a value.
  ///
  /// @return reads the value; it throws an [UncheckedIOException] if the disk fails
  synchronized Supplier<byte[]> add(byte[] value) throws IOException {
    long bytes = roundUpToBlocks(value.length);
    long offset = allocator.allocate(bytes);
    try {
      write(offset, value);
    } catch (IOException e) {
      allocator.release(offset, bytes);
      throw e;
    }
    Place place = new Place(value.length, offset);
    byOffset.put(offset, place);
    Reader reader = new Reader(place);
    CLEANER.register(reader, () -> remove(place));
    return reader;
  }

  /// Returns the size of the file.
  synchronized long bytes() {
    return allocator.end();
  }

  private byte[] read(Place place) {
    byte[] value = new byte[place.length];
    RandomAccessFile file = readers.get((int) (Thread.currentThread().threadId() % READERS));
    placeLock.readLock().lock();
    try {
      synchronized (file) {
        file.seek(place.offset);
        file.readFully(value);
      }
      return value;
    } catch (IOException e) {
      throw new UncheckedIOException("a large value cannot be read from the disk", e);
    } finally {
      placeLock.readLock().unlock();
    }
  }

  private void write(long offset, byte[] value) throws IOException {
    writer.seek(offset);
    writer.write(value);
  }

  private void remove(Place place) {
    synchronized (this) {
      byOffset.remove(place.offset);
      allocator.release(place.offset, place.allocatedBytes());
    }
    try {
      while (moveLast()) {
        // Others may write between two moves.
      }
      truncate();
    } catch (IOException | UncheckedIOException e) {
      // The file stays longer than necessary. Its values can still be read.
    }
  }

  /// Moves the last value to a free place before it, if more than half of the file is free.
  ///
  /// @return whether a value was moved
  private synchronized boolean moveLast() throws IOException {
    if (allocator.freeBytes() <= Math.max(MAX_FREE_BYTES, allocator.end() / 2)
        || byOffset.isEmpty()) {
      return false;
    }
    Place last = byOffset.lastEntry().getValue();
    Optional<Long> hole = allocator.allocateHole(last.allocatedBytes());
    if (hole.isEmpty()) {
      return false;
    }
    try {
      write(hole.get(), read(last));
    } catch (IOException | UncheckedIOException e) {
      allocator.release(hole.get(), last.allocatedBytes());
      throw e;
    }
    long before = last.offset;
    placeLock.writeLock().lock();
    try {
      last.offset = hole.get();
    } finally {
      placeLock.writeLock().unlock();
    }
    byOffset.remove(before);
    byOffset.put(last.offset, last);
    allocator.release(before, last.allocatedBytes());
    return true;
  }

  /// Truncates the file after the last value.
  private synchronized void truncate() throws IOException {
    if (writer.length() > allocator.end() + MAX_FREE_BYTES) {
      writer.setLength(allocator.end());
    }
  }

  private static long roundUpToBlocks(int length) {
    return (length + BLOCK_BYTES - 1L) / BLOCK_BYTES * BLOCK_BYTES;
  }
}
